import { mockServices } from '@backstage/backend-test-utils';
import { createMockSourceContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { fluxCondition } from '../../../plugins/promotions-backend-module-kubernetes/src/flux/condition';
import { Watches } from '../../../plugins/promotions-backend-module-kubernetes/src/watch/Watches';
import { readRecording } from '../lib/recording';
import {
  findDeployer,
  findVersion,
  listChanges,
  locateDeployer,
} from './queries';
import { RecordedCluster } from './RecordedCluster';

/** Probes the condition on each frame. `version` is that of the reported deployment. */
async function replay(name: string) {
  const recording = readRecording(name);
  const hasValues = findDeployer(recording.frames[0]).spec?.values;
  const config = {
    ...locateDeployer(recording),
    revisionFrom: hasValues ? 'values.image.tag' : 'revision',
  };
  return Promise.all(
    recording.frames.map(async frame => {
      const { clusters } = new RecordedCluster(frame);
      const source = fluxCondition(
        new Watches(clusters, mockServices.logger.mock()),
      );
      const report = await source.probe(
        createMockSourceContext(source, { config }),
      );
      const revision = report.deployment?.revisions[0];
      return {
        ...report,
        version: revision && findVersion(recording, revision),
        workload: frame.workload,
      };
    }),
  );
}

it.each([
  'slow-pods',
  'later-crash',
  'broken-neighbor',
  'invalid-manifest',
  'post-build',
  'suspended',
  'helm-rollback',
  'helm-reset',
  'new-chart',
])(
  'reports a new success in %s only for the version that is deployed',
  async name => {
    const reports = await replay(name);
    // Flux writes `Ready` before `lastAppliedRevision`, which repeats the previous success.
    const successes = reports
      .filter(it => it.deployment?.phase === 'Succeeded')
      .filter((it, index, all) => it.version !== all[index - 1]?.version);
    expect(successes.map(it => it.version)).toEqual(
      successes.map(it => it.workload?.version),
    );
    expect(successes.at(-1)?.version).toBe(reports.at(-1)?.workload?.version);
  },
);

it.each(['slow-pods', 'later-crash', 'broken-neighbor'])(
  'stays False in %s until the workloads recover',
  async name => {
    const statuses = (await replay(name)).map(({ status }) => status);
    expect(listChanges(statuses.slice(statuses.indexOf('False')))).toEqual([
      'False',
      'True',
    ]);
  },
);

it('reports a version that fails its health check as applied', async () => {
  expect(
    (await replay('slow-pods')).find(it => it.status === 'False'),
  ).toMatchObject({
    version: '1.2.0',
    message: expect.stringMatching(/Deployment.*web/),
    deployment: { phase: 'Failed', applied: true },
  });
});

it("attributes a neighbor's workload to another change", async () => {
  const failures = (await replay('broken-neighbor')).filter(
    it => it.status === 'False',
  );
  expect(listChanges(failures.map(it => it.reason!))).toEqual(['OtherChange']);
});

it.each([
  ['invalid-manifest', { notApplied: true }],
  ['helm-rollback', { restored: true }],
])('explains why 1.2.0 does not run in %s', async (name, diagnosis) => {
  const failures = (await replay(name)).filter(
    it => it.deployment?.phase === 'Failed',
  );
  expect(failures.at(-1)).toMatchObject({
    status: 'Unknown',
    version: '1.2.0',
    deployment: { diagnosis },
    workload: { version: '1.1.0' },
  });
});

it('says that a Kustomization without wait checks no workload', async () => {
  expect((await replay('no-wait')).at(-1)).toMatchObject({
    status: 'True',
    diagnosis: { unchecked: expect.stringContaining('wait: true') },
    workload: { isReady: false },
  });
});

it('reports each change of the manifests, with the commit before it', async () => {
  const { diagnosis } = (await replay('later-crash')).at(-1)!;
  const [before, last] = diagnosis!.changes!.slice(-2);
  expect(before.to).toEqual([expect.stringMatching(/^[0-9a-f]{40}$/)]);
  expect(last).toMatchObject({
    from: before.to,
    to: [],
    changedResources: true,
  });
  expect(last.at! > before.at!).toBe(true);
});

it('reports no change when a failed health check passes', async () => {
  const reports = await replay('slow-pods');
  const failedAt = reports.findIndex(({ status }) => status === 'False');
  const lists = reports
    .slice(failedAt + 1)
    .flatMap(({ diagnosis }) => JSON.stringify(diagnosis?.changes) ?? []);
  expect(listChanges(lists)).toHaveLength(1);
});

it.each(['invalid-manifest', 'helm-rollback'])(
  'says in %s that git is not applied',
  async name => {
    const failures = (await replay(name)).filter(
      it => it.deployment?.phase === 'Failed',
    );
    expect(failures.at(-1)?.diagnosis?.notApplied).toBe(true);
  },
);
