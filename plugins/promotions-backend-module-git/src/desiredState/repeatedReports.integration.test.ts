import { createSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { sendEvent } from '@promotions/testkit/http';
import {
  ARGO_CD,
  CLUSTER,
  PipelineDriver,
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';
import { application, watchModule } from '../__testUtils__/watchedApplication';

const PIPELINES = [
  'idle',
  'edited',
  'failing',
  'promoted',
  'undone',
  'late',
  'slow',
  'stalled',
  'replaced',
];

describe('reports of commits that do not change a target', () => {
  let remote: BareRemote;
  let knex: ReturnType<Awaited<ReturnType<typeof createSqlite>>['connect']>;
  let running: Awaited<ReturnType<typeof startOnBranch>>;
  let commits = 0;
  /** Delays the responses of the git server. */
  let onRequest: (() => Promise<void>) | undefined;

  beforeAll(async () => {
    remote = await BareRemote.start(
      { forge: async () => (await onRequest?.()) ?? false },
      Object.fromEntries(
        [...PIPELINES, 'watched'].map(name => [
          `${name}/dev.yaml`,
          values('1.0.0'),
        ]),
      ),
    );
    knex = (await createSqlite(true)).connect();
    const dev = valuesStage(remote.url, 'dev', { targets: [{ name: 'eu' }] });
    running = await startOnBranch(remote, {
      database: { getClient: async () => knex },
      features: [watchModule],
      pipelines: {
        ...Object.fromEntries(PIPELINES.map(name => [name, [dev]])),
        watched: [
          {
            ...dev,
            conditions: [
              { type: 'Healthy', uses: 'application', every: '10m' },
            ],
          },
        ],
      },
    });
  });

  afterAll(async () => {
    await running?.backend.stop();
    await knex?.destroy();
    await remote?.stop();
  });

  const unrelatedCommit = () =>
    remote.commit('Unrelated', { 'README.md': `${++commits}` });

  async function deploy(pipeline: PipelineDriver, tag: string) {
    const freight = await pipeline.release(tag);
    await pipeline.promote('dev', freight);
    await pipeline.report('dev', await unrelatedCommit());
    await pipeline.stageWhen('dev', ({ conditions }) =>
      conditions.some(it => it.type === 'Verified' && it.status === 'True'),
    );
    return freight;
  }

  /** Returns a pipeline whose target runs 2.0.0, and has repeated that. */
  async function repeating(name: string) {
    const pipeline = running.pipeline(name);
    const freight = await deploy(pipeline, '2.0.0');
    await pipeline.report('dev', await unrelatedCommit());
    return { pipeline, freight };
  }

  async function reportsOnTimeline({ client, id }: PipelineDriver) {
    const { items } = await client.listTimeline(id, { limit: 100 });
    return items
      .filter(({ kind }) => kind.startsWith('target.'))
      .map(({ message }) => message);
  }

  it('show the new commit, without a pass, a snapshot or a timeline entry', async () => {
    const { pipeline, freight } = await repeating('idle');
    const REPORTS = 5;
    let snapshots = 0;
    let commit;
    const count = ({ sql }: { sql: string }) => {
      snapshots += Number(sql.includes("'inFlight' as name"));
    };

    knex.on('query', count);
    for (let n = 0; n < REPORTS; n++) {
      commit = await unrelatedCommit();
      await pipeline.send('dev', commit, 'Succeeded');
      // Flux reports a commit again after each interval.
      await pipeline.send('dev', commit, 'Succeeded');
    }
    // Background work can read one too.
    expect(snapshots).toBeLessThan(REPORTS);

    snapshots = 0;
    const { state } = (await pipeline.stage('dev')).targets[0];
    knex.off('query', count);
    expect(snapshots).toBeGreaterThan(0);
    expect(state).toMatchObject({ revision: commit, freight, drift: false });
    expect(await reportsOnTimeline(pipeline)).toEqual([
      '2.0.0 in dev/eu: Succeeded.',
    ]);
  });

  it('need no snapshot, second read or write if the target is watched', async () => {
    const pipeline = running.pipeline('watched');
    const freight = await pipeline.release('2.0.0');
    await pipeline.promote('dev', freight);
    const compare = async (tag = '2.0.0') => {
      const revision = await unrelatedCommit();
      Object.assign(application, {
        revisions: [revision],
        images: [`acme/shop:${tag}`],
      });
      await application.changed();
    };
    const repeat = async () => {
      const { reads } = application;
      await compare();
      await until(() => application.reads > reads);
    };
    await repeat();
    await until(async () => (await pipeline.status(freight)).verifiedIn.dev);
    await repeat();
    await repeat();

    const COMMITS = 5;
    const stored = await knex('target_states');
    let snapshots = 0;
    const count = ({ sql }: { sql: string }) => {
      snapshots += Number(sql.includes("'inFlight' as name"));
    };
    application.freshReads = 0;
    knex.on('query', count);
    for (let n = 0; n < COMMITS; n++) {
      await repeat();
    }
    knex.off('query', count);
    expect(snapshots).toBeLessThan(COMMITS);
    expect(application.freshReads).toBe(0);
    expect(await knex('target_states')).toEqual(stored);

    await remote.commit('Hotfix', { 'watched/dev.yaml': values('6.6.6') });
    await compare('6.6.6');
    await pipeline.stageWhen(
      'dev',
      ({ targets: [{ state }] }) => state?.drift && state.value === '6.6.6',
    );
  });

  it('do not hide a commit that changes the version', async () => {
    const { pipeline } = await repeating('edited');
    const edit = { 'edited/dev.yaml': values('6.6.6') };
    await remote.commit('Hotfix', edit);

    const { targets } = await pipeline.report('dev', await unrelatedCommit());

    expect(targets[0].state).toMatchObject({ drift: true, value: '6.6.6' });
  });

  it('do not hide a failure, or the recovery from it', async () => {
    const { pipeline } = await repeating('failing');

    await pipeline.report('dev', await unrelatedCommit(), 'Failed');
    await pipeline.report('dev', await unrelatedCommit(), 'Failed');
    await pipeline.report('dev', await unrelatedCommit());

    expect(await reportsOnTimeline(pipeline)).toEqual([
      '2.0.0 in dev/eu: Succeeded.',
      '2.0.0 in dev/eu: Failed.',
      '2.0.0 in dev/eu: Succeeded.',
    ]);
  });

  it('are not overtaken by a failure while they wait for git', async () => {
    const { pipeline, freight } = await repeating('slow');
    const revision = await unrelatedCommit();
    // The timestamps of Flux are whole seconds, so the order decides.
    const at = new Date().toISOString();
    const send = (phase: string) =>
      sendEvent(running.backend.url, CLUSTER, {
        id: phase,
        at,
        pipeline: pipeline.id,
        stage: 'dev',
        target: 'eu',
        revision,
        phase,
      });
    let failure: Promise<number> | undefined;
    onRequest = async () => {
      await (failure ??= send('Failed'));
    };

    expect([await send('Succeeded'), await failure]).toEqual([202, 202]);

    onRequest = undefined;
    // Both responses can precede the passes, and each report can have its own.
    await until(async () => {
      const pending = await knex('deployment_events')
        .where({ pipeline_id: pipeline.id })
        .whereRaw('(report is not null or event is not null)');
      return pending.length === 0;
    });
    const [{ state }] = (await pipeline.stage('dev')).targets;
    expect(state).toMatchObject({ revision, freight, phase: 'Failed' });
  });

  /** Makes git hang until the work has ended. */
  async function whileGitStalls(work: () => Promise<unknown>) {
    let resume = () => {};
    const resumed = new Promise<void>(resolve => {
      resume = resolve;
    });
    onRequest = () => resumed;
    await work().finally(resume);
  }

  it('keep a failure that a newer report replaces while git stalls', async () => {
    const { pipeline } = await repeating('replaced');
    const [{ state }] = (await pipeline.stage('dev')).targets;
    const failed = await unrelatedCommit();

    await whileGitStalls(async () => {
      await pipeline.send('dev', failed, 'Failed');
      await pipeline.report('dev', '2.0.0');
    });

    await until(async () =>
      (await reportsOnTimeline(pipeline)).includes(
        '2.0.0 in dev/eu: Failed. The target has sent a newer report since.',
      ),
    );
    expect((await pipeline.stage('dev')).targets[0].state).toMatchObject({
      phase: 'Succeeded',
      freight: state!.freight,
    });
  });

  it('fail a release whose failure was reported while git stalled', async () => {
    const { pipeline } = await repeating('stalled');
    await pipeline.promote('dev', await pipeline.release('3.0.0'));
    const [failed, next] = [await unrelatedCommit(), await unrelatedCommit()];

    await whileGitStalls(async () => {
      await pipeline.send('dev', failed, 'Failed');
      await pipeline.send('dev', next, 'Started');
      await pipeline.stageWhen(
        'dev',
        it => it.targets[0].state?.revision === next,
      );
    });

    await pipeline.stageWhen('dev', it => it.targets[0].state?.freight);
    const { items } = await pipeline.client.listTimeline(pipeline.id, {
      limit: 100,
    });
    expect(items.map(({ message }) => message)).toContain(
      '3.0.0 failed in dev. Deployment failed in eu.',
    );
  });

  it('are no drift if they precede the commit that is being released', async () => {
    const { pipeline, freight } = await repeating('late');
    const beforePromotion = await unrelatedCommit();
    await pipeline.promote('dev', await pipeline.release('3.0.0'));

    const late = await pipeline.report('dev', beforePromotion);
    expect(late.targets[0].state).toMatchObject({ freight, drift: false });

    const revert = { 'late/dev.yaml': values('2.0.0') };
    const reverted = await pipeline.report(
      'dev',
      await remote.commit('Revert', revert),
    );
    expect(reverted.targets[0].state).toMatchObject({ freight, drift: true });
  });

  it('are evaluated again after a promotion', async () => {
    const { pipeline, freight } = await repeating('promoted');
    const beforePromotion = await unrelatedCommit();
    await deploy(pipeline, '3.0.0');

    const { targets } = await pipeline.report('dev', beforePromotion);

    expect(targets[0].state).toMatchObject({ freight, drift: true });
  });

  it('do not hide that Argo CD lists another image', async () => {
    const { pipeline, freight } = await repeating('undone');
    const syncedAt = new Date().toISOString();
    const report = async (tag: string) => {
      const commit = await unrelatedCommit();
      const at = new Date().toISOString();
      const status = await sendEvent(running.backend.url, ARGO_CD, {
        application: 'undone-dev',
        metadata: {
          'promotions.pipeline': pipeline.id,
          'promotions.stage': 'dev',
          'promotions.target': 'eu',
        },
        at,
        phase: 'Succeeded',
        finishedAt: syncedAt,
        revision: commit,
        dryRun: false,
        sync: 'Synced',
        comparedRevisions: [commit],
        reconciledAt: at,
        health: 'Healthy',
        healthSince: syncedAt,
        images: [`acme/shop:${tag}`],
      });
      expect(status).toBe(202);
      const { targets } = await pipeline.stageWhen(
        'dev',
        it => it.targets[0].state?.at === at,
      );
      return targets[0].state;
    };
    await report('2.0.0');
    await report('2.0.0');
    expect(await report('2.0.0')).toMatchObject({ imageMatch: 'confirmed' });

    expect(await report('1.0.0')).toMatchObject({
      drift: true,
      expected: freight,
    });
  });
});
