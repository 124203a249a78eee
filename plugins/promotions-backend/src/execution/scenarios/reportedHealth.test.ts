import { setTimeout as sleep } from 'node:timers/promises';
import { ADA, TestEngine, until } from '@promotions/testkit/engine';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { WatchedPipelines } from '../../integrations/watcher/WatchedPipelines';
import { startWatchedStage } from '../worker/__testUtils__/watchedStage';
import { statusServer } from '../worker/__testUtils__/statusServer';
import { runnerOf } from '../worker/__testUtils__/work';

let setup: TestEngine;
afterEach(() => setup.stop());
const remote = statusServer();

describeAnyDatabase(
  'conditions and health checks that steps report',
  databases => {
    const checked = (path: string) => ({
      type: 'Healthy',
      uses: 'http',
      with: { url: `${remote.server.url}${path}` },
      every: 1_000,
    });

    it('warns once about a rejected condition that a waiting step repeats', async () => {
      const waits = runnerOf('waits', ({ attempt }) => ({
        conditions: [{ type: 'Announced', status: 'True', target: 'gone' }],
        ...(attempt < 3
          ? { status: 'Running', retryAfterMs: 0 }
          : { status: 'Succeeded' }),
      }));
      setup = await startWatchedStage(
        databases,
        remote.server,
        { promotion: { steps: [{ uses: 'waits' }] } },
        [waits],
      );
      const { id } = await setup.waitForEnd(await setup.promote('1.0.0'));
      const log = await setup.store.listLog(
        { kind: 'promotion', id },
        { limit: 50 },
      );
      expect(
        log.items.filter(({ message }) => message.includes('was not recorded')),
      ).toHaveLength(1);
    });

    it("watches a health check from the promotion's success until other freight arrives", async () => {
      const deploy = runnerOf('deploy', ({ freight }) => {
        const [artifact] = freight[0].artifacts;
        const version = 'version' in artifact ? artifact.version : '';
        return {
          status: 'Succeeded',
          conditions: [
            { type: 'Announced', status: 'True', message: `It is ${version}.` },
          ],
          healthChecks: version === '2.0.0' ? [] : [checked(`/${version}`)],
        };
      });
      setup = await startWatchedStage(
        databases,
        remote.server,
        { promotion: { steps: [{ uses: 'deploy' }] } },
        [deploy],
      );
      const promotion = await setup.promote('1.0.0');
      const healthy = await until(() => setup.condition('Healthy'));
      expect(healthy).toMatchObject({
        status: 'True',
        source: 'step:http',
        stage: 'dev',
      });
      expect((await setup.snapshot()).current).toMatchObject([
        {
          promotionId: promotion.id,
          healthChecks: [{ type: 'Healthy', uses: 'http', every: 1_000 }],
        },
      ]);
      expect(await setup.condition('Announced')).toMatchObject({
        status: 'True',
        message: 'It is 1.0.0.',
        source: 'promotion:deploy',
        freight: promotion.freight[0],
      });
      remote.statuses = { '/1.0.0': 503 };
      await until(
        async () => (await setup.condition('Healthy'))?.status === 'False',
      );

      await setup.promote('2.0.0');
      await until(async () => {
        const [current] = (await setup.snapshot()).current;
        return current.promotionId !== promotion.id;
      });
      expect((await setup.snapshot()).current[0].healthChecks).toBeUndefined();
      expect((await setup.store.listHealthChecks({ limit: 10 })).items).toEqual(
        [],
      );
      // Polling stops once the requests in flight have finished.
      await until(async () => {
        const before = remote.server.recorded.length;
        await sleep(1_500);
        return remote.server.recorded.length === before;
      });
    });

    it('watches a health check in a process that syncs later', async () => {
      const deploy = runnerOf('deploy', () => ({
        status: 'Succeeded',
        healthChecks: [checked('/healthz')],
      }));
      setup = await startWatchedStage(
        databases,
        remote.server,
        { promotion: { steps: [{ uses: 'deploy' }] } },
        [deploy],
      );
      await setup.promote('1.0.0');
      await until(() => setup.condition('Healthy'));
      const seen: string[] = [];
      const other = new WatchedPipelines(setup.store, {
        watch: (_id, _pipeline, checks) => seen.push(JSON.stringify(checks)),
        forget: () => {},
      });
      await other.sync();
      await other.sync();
      await other.refresh(setup.id);
      expect(seen).toHaveLength(1);
      expect(JSON.parse(seen[0])).toMatchObject([
        { stage: 'dev', healthChecks: [{ type: 'Healthy' }] },
      ]);
    });

    it('replaces the health checks when the same freight is promoted again', async () => {
      let path = '/first';
      setup = await startWatchedStage(
        databases,
        remote.server,
        { promotion: { steps: [{ uses: 'deploy' }] } },
        [
          runnerOf('deploy', () => ({
            status: 'Succeeded',
            healthChecks: [checked(path)],
          })),
        ],
      );
      const first = await setup.promote('1.0.0');
      await until(async () => (await setup.snapshot()).current[0]);
      path = '/second';
      await setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight: first.freight[0] },
        ADA,
      );
      await until(async () => {
        const [current] = (await setup.snapshot()).current;
        return (
          current.promotionId === first.id &&
          current.healthChecks?.[0].config.url === `${remote.server.url}/second`
        );
      });
      await until(async () =>
        remote.server.recorded.some(asked => asked.path === '/second'),
      );
      expect((await setup.snapshot()).current).toHaveLength(1);
    });

    it('accepts conditions only from the lease owner and for existing stages', async () => {
      setup = await startWatchedStage(databases, remote.server, {
        promotion: { steps: [] },
      });
      const { freight } = await setup.engine.createFreight(
        setup.id,
        { artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }] },
        ADA,
      );
      const work = {
        ref: { kind: 'promotion' as const, id: 'nobody' },
        fence: 1,
        pipelineId: setup.id,
        stage: 'dev',
        freight: [freight.id],
      };
      await expect(
        setup.engine.reportFromStep(work, 'deploy', [
          { type: 'Announced', status: 'True' },
        ]),
      ).rejects.toThrow('The lease on promotion nobody was lost');
      expect(await setup.condition('Announced')).toBeUndefined();
      expect(
        await setup.engine.reportFromStep(
          { ...work, stage: 'gone' },
          'deploy',
          [{ type: 'Announced', status: 'True' }],
        ),
      ).toEqual([
        'The condition Announced was not recorded: the pipeline no longer has a stage gone.',
      ]);
    });
  },
);
