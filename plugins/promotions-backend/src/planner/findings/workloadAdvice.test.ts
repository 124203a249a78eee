import {
  at,
  health,
  prod,
  run,
  UNHEALTHY,
} from '@promotions/testkit/snapshots';
import { stageFindings } from './stageFindings';

const freight = [1, 2].map(n => ({
  id: `v${n}`,
  createdAt: at(n),
  origin: 'app',
  artifacts: [{ kind: 'image', repository: 'shop', tag: `${n}.0.0` }],
}));

/** Returns the actions of the leading finding while 2.0.0 deploys to a stage that already fails. */
function advise(workload: object, check: object = UNHEALTHY) {
  const since = { lastTransitionAt: at(9), healthyUntil: at(9) };
  const [condition] = health({ ...check, ...since, downSince: at(9) }).health;
  const workloads = [{ kind: 'Deployment', name: 'web', ...workload }];
  const facts = prod({
    freight,
    ...run({ state: 'Progressing', deploy: 'Progressing' }),
    health: [condition],
    conditions: [{ ...condition, observedAt: at(11), workloads }],
  });
  return stageFindings(facts, new Date(at(12)))[0].actions.map(it => it.kind);
}

it('advises waiting for a release that will replace the failed version', () => {
  expect(advise({ state: 'failed', images: ['shop:1.0.0'] })).toEqual(['wait']);
});

it('advises waiting while the new pods start', () => {
  const starting = { state: 'progressing', images: ['shop:2.0.0'] };
  expect(advise(starting)).toEqual(['wait']);
});

it.each([
  ['has the new version', 'shop:2.0.0'],
  ['is a neighbor', 'redis:7'],
])('does not advise waiting if the failed workload %s', (_, image) => {
  const actions = advise({ state: 'failed', images: [image] });
  expect(actions).toContain('rollBack');
  expect(actions).not.toContain('wait');
});

it('does not advise waiting while the pods of a neighbor crash', () => {
  const images = ['postgres:17'];
  const pods = [{ images, ready: 0, total: 1, reason: 'CrashLoopBackOff' }];
  const database = { kind: 'StatefulSet', state: 'progressing', images, pods };
  expect(advise(database)).not.toContain('wait');
});

it('leads with the refused pods', () => {
  const refused = { images: ['shop:2.0.0'], cannotCreatePods: true };
  expect(advise({ state: 'failed', ...refused })[0]).toBe('allowPods');
});

it('advises resuming a paused Deployment, and not fixing its health source', () => {
  const paused = { status: 'Unknown', reason: 'Paused' };
  const workload = { state: 'progressing', images: ['shop:2.0.0'] };
  expect(advise(workload, paused)).toEqual(['resumeRollout']);
});
