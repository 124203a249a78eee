import { failingStage, promoteAndFail } from '../failingStage';
import { callOrThrow, TestPipeline } from '../TestPipeline';
import { scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

/** Three failures: one can be retried, one was retried, one is rejected. */
const failures = scene(async demo => {
  const pipeline = await TestPipeline.create(
    demo,
    'cashback',
    ['eu', 'us', 'asia'].map(name => failingStage(demo, name)),
  );
  const good = await pipeline.addVersion('1.0.0');
  const bad = await pipeline.addVersion('0.9.0');
  await promoteAndFail(demo, pipeline, good, 'eu');
  const retried = await promoteAndFail(demo, pipeline, good, 'us');
  const blocked = await promoteAndFail(demo, pipeline, bad, 'asia');
  await callOrThrow(demo, 'rita', `/pipelines/${pipeline.id}/rejections`, {
    body: { freight: bad, reason: 'It refunds twice.' },
  });
  const { promotion } = await callOrThrow<{ promotion: { id: string } }>(
    demo,
    'rita',
    `/promotions/${retried}/retry`,
    { body: {} },
  );
  return { blocked, retry: promotion.id };
});

export const retryScreens: Screen[] = [
  {
    name: 'retry tab',
    path: failures(tabOf('cashback')),
    ready: 'text=Continues at deploy',
  },
  {
    name: 'retry blocked',
    path: failures(({ blocked }) => `/promotions/runs/${blocked}`),
    act: press('Retry blocked in asia'),
    ready: `${DIALOG} >> text=It refunds twice`,
  },
  {
    name: 'retry page',
    path: failures(({ retry }) => `/promotions/runs/${retry}`),
    act: press(/Reused/),
    ready: 'text=View original log',
  },
];
