import { until } from '../Demo';
import { callOrThrow, stageAfter, TestPipeline } from '../TestPipeline';
import { scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

const TAB = tabOf('gift-box');

/** A rejected request, and a repeated promotion that needs an override. */
const stuck = scene(async demo => {
  const deny = [{ from: '2020-01-01T00:00:00Z', to: '2099-01-01T00:00:00Z' }];
  const release = { name: 'release', approval: {} };
  const pipeline = await TestPipeline.create(demo, 'gift-box', [
    stageAfter([], 'preview', { gates: [release] }),
    stageAfter([], 'review', { gates: [{ name: 'hours', window: { deny } }] }),
  ]);
  const route = `/pipelines/${pipeline.id}`;
  const freight = await pipeline.addVersion('1.0.0');
  await pipeline.promote(freight, 'preview');
  await callOrThrow(demo, 'rita', `${route}/approvals`, {
    body: {
      stage: 'preview',
      freight,
      gate: 'release',
      decision: 'reject',
      comment: 'The migration is missing',
    },
  });
  await callOrThrow(demo, 'sam', `${route}/promotions`, {
    body: { stage: 'review', freight, override: ['hours'], reason: 'Launch' },
  });
  await until('review runs the version', async () => {
    const { run } = await demo.stage('gift-box', 'review');
    return run?.state === 'Succeeded';
  });
  await pipeline.promote(freight, 'review');
});

export const requestScreens: Screen[] = [
  {
    name: 'requests tab',
    path: stuck(() => TAB),
    ready: 'text=The migration is missing',
    isPictured: true,
  },
  {
    name: 'request view of an override',
    user: 'sam',
    path: stuck(() => TAB),
    act: press(/request for 1.0.0 in review$/),
    ready: `${DIALOG} >> text=Override requested`,
  },
  {
    name: 'dialog withdraw request',
    path: stuck(() => TAB),
    act: press(/request for 1.0.0 in preview$/, /^Withdraw$/),
    ready: `${DIALOG} >> text=Keep request`,
  },
  {
    name: 'dialog decline override',
    user: 'sam',
    path: stuck(() => TAB),
    act: press(/request for 1.0.0 in review$/, 'Decline'),
    ready: `${DIALOG} >> text=Decline override`,
  },
];
