import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  ConditionReport,
  createConditionSource,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { BareRemote } from '@promotions/testkit/git';
import { z } from 'zod';
import {
  PipelineDriver,
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

const PIPELINES = [
  'setting',
  'base',
  'unrelated',
  'together',
  'shared',
  'outage',
  'unapplied',
  'neighbor',
  'own',
];

/** The simulated health check of each pipeline. */
const checks = new Map<
  string,
  { report?: ConditionReport; changed?(): Promise<void> }
>([...PIPELINES, 'cart'].map(name => [name, {}]));

const checkModule = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'check',
  register: env =>
    env.registerInit({
      deps: { promotions: promotionsExtensionPoint },
      init: async ({ promotions }) =>
        promotions.addConditionSource(
          createConditionSource({
            uses: 'check',
            description: 'A health check.',
            schema: z.object({}),
            async probe({ pipeline, watch }) {
              const check = checks.get(pipeline.name)!;
              check.changed = () => watch!.changed();
              return check.report ?? { status: 'True' };
            },
          }),
        ),
    }),
});

const UNHEALTHY = { status: 'False', message: 'HTTP 503' };

describe('what changed before a failure, in a real repository', () => {
  let remote: BareRemote;
  let running: Awaited<ReturnType<typeof startOnBranch>>;
  let isGitDown = false;

  beforeAll(async () => {
    const names = [...checks.keys()];
    remote = await BareRemote.start(
      {
        forge: async (_request, response) =>
          isGitDown && Boolean(response.writeHead(503).end()),
      },
      {
        ...Object.fromEntries(
          names.map(it => [`${it}/dev.yaml`, values('0.9.0')]),
        ),
        'base/kustomization.yaml': 'resources: [../common/shop]\n',
      },
    );
    const dev = {
      ...valuesStage(remote.url, 'dev', { targets: [{ name: 'eu' }] }),
      conditions: [{ type: 'Healthy', uses: 'check', every: '10m' }],
      healthy: ['Healthy'],
    };
    running = await startOnBranch(remote, {
      features: [checkModule],
      pipelines: Object.fromEntries(names.map(name => [name, [dev]])),
      policies: [
        { name: 'safe', autoRollback: true, rollbackGracePeriod: '0s' },
      ],
    });
  });

  afterAll(async () => {
    await running?.backend.stop();
    await remote?.stop();
  });

  const sync = async (pipeline: PipelineDriver) =>
    pipeline.report('dev', await remote.served('rev-parse', 'main'));

  async function release(pipeline: PipelineDriver, tag: string) {
    const freight = await pipeline.release(tag);
    await pipeline.promote('dev', freight);
    await sync(pipeline);
    await pipeline.stageWhen(
      'dev',
      ({ run }) => run?.freight === freight && run.state === 'Succeeded',
    );
  }

  /** Returns a pipeline that has released 1.0.0 and 2.0.0. */
  async function start(name: string, beforeLast?: () => Promise<unknown>) {
    const pipeline = running.pipeline(name);
    await release(pipeline, '1.0.0');
    await beforeLast?.();
    await release(pipeline, '2.0.0');
    return pipeline;
  }

  async function fail(name: string, report: ConditionReport = UNHEALTHY) {
    const check = checks.get(name)!;
    check.report = report;
    await check.changed!();
  }

  const refusal = (pipeline: PipelineDriver) =>
    pipeline.stageWhen('dev', ({ findings }) =>
      findings?.some(({ kind }) => kind === 'rollbackRefused'),
    );

  const rollback = (pipeline: PipelineDriver) =>
    pipeline.stageWhen(
      'dev',
      ({ lastPromotion }) => lastPromotion?.trigger === 'policy',
    );

  it.each([
    ['setting', 'setting/config.yaml'],
    ['base', 'common/shop/config.yaml'],
  ])(
    'names a later commit to %s, and keeps the version',
    async (name, path) => {
      const pipeline = await start(name);
      const commit = await remote.commit('Raise the pool size', {
        [path]: 'pool: 900\n',
      });
      await sync(pipeline);
      await fail(name);

      const { findings = [], investigation } = await refusal(pipeline);
      expect(findings[0]).toMatchObject({
        kind: 'unhealthy',
        lastChange: expect.stringMatching(
          /^Last change: 'Raise the pool size' by /,
        ),
        actions: [{ kind: 'investigate' }, { kind: 'rollBack' }],
      });
      expect(investigation?.changes).toContainEqual(
        expect.objectContaining({ kind: 'commit', commit }),
      );
    },
  );

  it('rolls back although the target has reported a commit to other files', async () => {
    const pipeline = await start('unrelated');
    await remote.commit('Describe the repository', { 'README.md': 'Text\n' });
    await sync(pipeline);
    await fail('unrelated');
    expect((await rollback(pipeline)).lastPromotion?.phase).toBe('Succeeded');
  });

  it('rolls back a release that was deployed together with a commit', async () => {
    const pipeline = await start('together', () =>
      remote.commit('Log more', { 'together/config.yaml': 'log: debug\n' }),
    );
    await fail('together');
    expect((await rollback(pipeline)).lastPromotion?.phase).toBe('Succeeded');
  });

  it.each([
    ['neighbor', 'redis', 'rollbackRefused'],
    ['own', 'web', 'rolledBack'],
  ])(
    'finds the images of a failing workload in git: %s',
    async (name, failing, expected) => {
      const workload = (it: string, image: string) =>
        `{ kind: Deployment, metadata: { name: ${it} }, spec: { containers: [{ image: '${image}' }] } }\n`;
      await remote.commit('Add the manifests', {
        [`${name}/kustomization.yaml`]: `{ resources: [../${name}-base], images: [{ name: app, newName: acme/shop }] }\n`,
        [`${name}-base/kustomization.yaml`]: 'resources: [all.yaml]\n',
        [`${name}-base/all.yaml`]: [
          workload('web', 'app'),
          workload('redis', 'redis:7.2'),
        ].join('---\n'),
      });
      const pipeline = await start(name);
      const resources = [`Deployment ${failing}`];
      await fail(name, { ...UNHEALTHY, diagnosis: { resources } });

      const { lastPromotion } = await (expected === 'rolledBack'
        ? rollback(pipeline)
        : refusal(pipeline));
      expect(lastPromotion?.trigger === 'policy').toBe(failing === 'web');
    },
  );

  it("names another pipeline's promotion to the same Application", async () => {
    const pipeline = await start('shared');
    const before = await remote.served('rev-parse', 'main');
    const own = { at: new Date().toISOString(), from: [], to: [before] };
    const cart = running.pipeline('cart');
    const { id } = await cart.promote('dev', await cart.release('7.0.0'));
    const change = {
      at: new Date().toISOString(),
      from: [before],
      to: [await remote.served('rev-parse', 'main')],
      paths: ['shared', 'cart'],
    };
    await fail('shared', {
      ...UNHEALTHY,
      diagnosis: { changes: [own, change] },
    });

    const { investigation } = await refusal(pipeline);
    expect(investigation?.changes).toContainEqual(
      expect.objectContaining({
        kind: 'promotion',
        title: 'Promotion of cart to dev',
        promotionId: id,
      }),
    );
  });

  it('lists the commits that the deployment tool cannot apply', async () => {
    const pipeline = await start('unapplied');
    await remote.commit('Add a probe', { 'unapplied/probe.yaml': '[\n' });
    const message = 'probe.yaml does not parse.';
    await fail('unapplied', {
      status: 'True',
      message,
      diagnosis: { notApplied: true },
    });

    const { findings = [] } = await pipeline.stageWhen('dev', it =>
      it.investigation?.changes.some(({ title }) => title === 'Add a probe'),
    );
    expect(findings[0]).toMatchObject({ kind: 'notApplied', needs: 'owners' });
  });

  it('waits while git cannot say what a reported commit has changed', async () => {
    const pipeline = await start('outage');
    await remote.commit('Describe it again', { 'README.md': 'More\n' });
    await sync(pipeline);
    isGitDown = true;
    await fail('outage');

    const {
      findings = [],
      queue,
      promotion,
    } = await pipeline.stageWhen('dev', it =>
      it.investigation?.gaps.join().includes('git cannot be read'),
    );
    expect([queue, promotion]).toEqual([[], undefined]);
    expect(findings.find(it => it.kind === 'rollbackDue')?.summary).toContain(
      'The policy waits.',
    );
  });
});
