import { until } from '@promotions/testkit/engine';
import { buildWorkload, Cluster, DEPLOYMENTS, ID } from './Cluster';
import { Portal, startPortal } from './Portal';

/* The advice for rollouts that do not finish by themselves, with Kubernetes' own controllers. */

jest.setTimeout(120_000);

const CRON_JOBS = { apiVersion: 'batch/v1', plural: 'cronjobs' };

let cluster: Cluster;
let portal: Portal;

const create = (
  component: string,
  name: string,
  more: object = {},
  namespace = `${component}-prod`,
) =>
  cluster.create(namespace, name, {
    labels: { [ID]: component },
    images: [`${component}:1.0.0`],
    spec: { progressDeadlineSeconds: 5 },
    ...more,
  });

const readStage = async (component: string) =>
  (await portal.board(component)).stages[0];

/** Waits until the leading finding has the text. */
const awaitFinding = (component: string, text: string) =>
  until(async () => {
    const [first] = (await readStage(component)).findings ?? [];
    return first?.summary.includes(text) && first;
  });

beforeAll(async () => {
  cluster = await Cluster.start();
  await create('canary', 'web');
  await create('refused', 'web');
  await create('paused', 'web');
  await create('db', 'db', { kind: 'StatefulSet', spec: {} });
  const labels = { [ID]: 'report' };
  const { template } = buildWorkload('report', {
    labels,
    images: ['report:1.0.0'],
  }).spec;
  const spec = { ...template.spec, restartPolicy: 'Never' };
  await cluster.plane
    .admin(await cluster.plane.namespace('report-prod'))
    .create(CRON_JOBS, {
      metadata: { name: 'report', labels },
      spec: {
        schedule: '@daily',
        jobTemplate: { spec: { template: { spec } } },
      },
    });
  // With Kubernetes' default deadline, only the revert can fail their release.
  for (const region of ['eu', 'us']) {
    await create('regions', 'web', { spec: {} }, `regions-prod-${region}`);
  }
  cluster.preventCrashes('regions-prod-eu');
  const names = ['regions', 'canary', 'refused', 'paused', 'db', 'report'];
  portal = await startPortal({
    kubernetes: { clusters: ['test'] },
    features: [cluster.discovery],
    components: Object.fromEntries(names.map(it => [it, { [ID]: it }])),
    promotions: { releases: { healthGracePeriod: '10m' } },
  });
  for (const name of names) {
    await portal.expectCards(name, 'prod 1.0.0 verified');
  }
}, 300_000);

afterAll(async () => {
  await portal?.stop();
  await cluster?.stop();
});

it('does not advise waiting for a workload that has missed its deadline', async () => {
  await create('canary', 'next', { images: ['canary:1.1.13'] });

  const { actions } = await awaitFinding('canary', 'rollout deadline');
  expect(actions).not.toEqual([]);
  const { findings = [] } = await readStage('canary');
  expect(
    findings.flatMap(it => it.actions).filter(it => /^Wait/.test(it.text)),
  ).toEqual([]);
});

it('says that a Deployment cannot create pods, without the message of Kubernetes', async () => {
  const containers = [{ name: 'c0', image: 'refused:1.1.0' }];
  await cluster.plane.admin('refused-prod').patch(DEPLOYMENTS, 'web', {
    spec: { template: { spec: { containers, priorityClassName: 'absent' } } },
  });

  const { summary, actions } = await awaitFinding('refused', 'deadline');
  expect(summary).toContain('cannot create pods (FailedCreate)');
  expect(summary).not.toContain('Check its new pods');
  expect(actions[0].text).toMatch(/^Find out why Deployment web cannot create/);
  expect(JSON.stringify(await portal.board('refused'))).not.toMatch(
    /PriorityClass/,
  );
});

it('advises resuming a paused Deployment', async () => {
  const pause = (paused: boolean) =>
    cluster.plane
      .admin('paused-prod')
      .patch(DEPLOYMENTS, 'web', { spec: { paused } });
  await pause(true);
  await cluster.setImage('paused-prod', 'web', 'paused:1.1.0');

  await until(async () =>
    (await readStage('paused')).conditions.some(it => it.reason === 'Paused'),
  );
  const { findings = [] } = await readStage('paused');
  expect(new Set(findings.flatMap(it => it.actions[0]?.kind ?? []))).toEqual(
    new Set(['resumeRollout']),
  );

  await pause(false);
  await portal.expectCards('paused', 'prod 1.1.0 verified');
});

it('advises deleting the pod that blocks the revert of a StatefulSet', async () => {
  await cluster.setImage('db-prod', 'db', 'db:1.1.13', 'statefulsets');
  await awaitFinding('db', 'CrashLoopBackOff');
  await cluster.setImage('db-prod', 'db', 'db:1.0.0', 'statefulsets');

  const { actions } = await awaitFinding('db', 'Delete that pod');
  expect(actions[0].text).toBe(
    'Delete the failing pod of StatefulSet db in prod. The rollout then continues.',
  );
});

it('fails a release that is undone in the one region where it crashed', async () => {
  await cluster.setImage('regions-prod-us', 'web', 'regions:1.1.13');
  await cluster.setImage('regions-prod-eu', 'web', 'regions:1.1.13');
  await until(async () =>
    (await readStage('regions')).run?.recovery?.targets?.includes(
      'regions-prod-us',
    ),
  );
  await until(async () =>
    (await readStage('regions')).run?.message.startsWith('1 of 2 targets'),
  );

  await cluster.setImage('regions-prod-us', 'web', 'regions:1.0.0');

  expect(await awaitFinding('regions', 'since been replaced')).toMatchObject({
    kind: 'deployFailed',
    summary: expect.stringContaining('regions-prod-us'),
  });
});

it('verifies a CronJob in gray, and says when it is suspended', async () => {
  const finding = await awaitFinding('report', 'no running image confirms it');
  expect(finding).toMatchObject({ kind: 'verified', tone: 'neutral' });

  await cluster.plane
    .admin('report-prod')
    .patch(CRON_JOBS, 'report', { spec: { suspend: true } });
  await until(async () =>
    (await readStage('report')).conditions.some(
      it => it.message === 'CronJob report is suspended.',
    ),
  );
  await portal.expectCards('report', 'prod 1.0.0 verified');
});
