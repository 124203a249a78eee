import {
  Freight,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DeploymentRecord,
  progressOf,
  withDeployment,
  withProgress,
} from './record';

const HOUR = 3_600_000;
const at = (hour: number) => new Date(Date.UTC(2026, 0, 1, hour)).toISOString();
const GOOD = { live: true, verified: true };

function version(built: number, committed: number, origin = 'app'): Freight {
  const source = { name: 'app', repository: 'example.com/app' };
  return {
    id: `f${built}`,
    origin,
    alias: `a${built}`,
    metadata: {},
    labels: {},
    createdAt: at(built),
    createdBy: 'origin:app',
    artifacts: [
      { ...source, kind: 'image', tag: `${built}`, createdAt: at(built) },
      { ...source, kind: 'commit', commit: 'abc', createdAt: at(committed) },
    ],
  };
}

/** Deploys one freight per hour, starting at hour 10. */
function deploy(all: Freight[], progress = all.map(() => GOOD)) {
  return all.reduce<DeploymentRecord[]>((records, { id }, n) => {
    const entered = {
      promotionId: id,
      freight: id,
      stage: 'prod',
      final: true,
      at: at(10 + n),
    };
    return withProgress(
      withDeployment(records, entered, all),
      id,
      progress[n],
      entered.at,
    );
  }, []);
}

it('records no lead time for a rebuilt or future commit', () => {
  const records = deploy([version(2, 1), version(3, 1), version(4, 20)]);
  expect(records.map(item => item.leadTimeMs)).toEqual([
    9 * HOUR,
    undefined,
    undefined,
  ]);
});

it('does not count commits that a rollback already delivered', () => {
  const records = deploy(
    [version(2, 1), version(6, 5), version(4, 3), version(8, 7)],
    [GOOD, { live: false, verified: false }, GOOD, GOOD],
  );
  expect(records[3].committedAt).toBe(at(5));
});

it('uses the oldest new commit across repositories', () => {
  const withChart = (app: Freight, committed: number): Freight => {
    const chart = {
      ...app.artifacts[1],
      name: 'chart',
      createdAt: at(committed),
    };
    return { ...app, artifacts: [...app.artifacts, chart] };
  };
  const records = deploy([
    withChart(version(4, 3), 1),
    withChart(version(6, 5), 2),
    withChart(version(8, 7), 2),
  ]);
  expect(records.map(item => item.committedAt)).toEqual([3, 2, 7].map(at));
});

it('ignores other origins for rollbacks and restores', () => {
  const bad = { live: true, verified: false, failure: 'verification' };
  expect(
    deploy([version(3, 1), version(2, 1, 'config')], [bad, GOOD]),
  ).toMatchObject([
    { latest: true, failure: 'verification', restoreTimeMs: undefined },
    { latest: true, kind: 'change' },
  ]);
});

it.each<[Partial<StageRun>, string | undefined]>([
  [{ deploy: 'Failed' }, 'deployment'],
  [{ verification: 'Failed' }, 'verification'],
  [{ verification: 'Failed', abortedBy: 'user:default/ada' }, undefined],
  [{ promotionTasks: 'Failed' }, undefined],
])('maps a run with %j to the failure %s', (run, failure) => {
  expect(progressOf(run as StageRun).failure).toBe(failure);
});
