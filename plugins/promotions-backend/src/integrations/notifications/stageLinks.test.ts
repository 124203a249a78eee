import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  boardStages,
  createTestEngine,
  linearPipeline,
  until,
} from '@promotions/testkit/engine';
import { withConditions } from '../../planner/pass/state/conditions';
import { changePipeline } from '../../engine/changePipeline';
import { OutboxRecorder } from '../outbox/__testUtils__/OutboxRecorder';

const LOGS = 'https://logs.example.com/${{ target.name }}';
const ARGO = 'https://argocd.example.com/applications/argocd';

describeAnyDatabase('the links of a stage', databases => {
  async function setUp() {
    const pipeline = linearPipeline();
    const targets = ['dev', 'us'].map(name => ({ name, labels: {} }));
    const links = [
      { title: 'Release', url: 'https://example.com/${{ freight.version }}' },
      { title: 'Runbook', url: '${{ stage.labels.runbook }}' },
      ...targets.map(({ name }) => ({
        title: 'Logs',
        url: LOGS,
        target: name,
      })),
    ];
    pipeline.stages = [
      { ...pipeline.stages[0], healthy: ['Healthy'], targets, links },
    ];
    const setup = await createTestEngine(databases, { pipeline });
    const probe = async (target: string, status: string) => {
      setup.advanceSeconds(1);
      await changePipeline(setup.access, setup.id, (snapshot, now) => ({
        next: withConditions(snapshot, [
          {
            stage: 'dev',
            target,
            type: 'Healthy',
            source: 'probe:argocd',
            status,
            message: 'Degraded',
            url: `${ARGO}/shop-${target}`,
            observedAt: now.toISOString(),
            lastTransitionAt: now.toISOString(),
          },
        ]),
        result: undefined,
      }));
      await setup.settle();
    };
    const dev = async () => (await boardStages(setup))[0];
    return { ...setup, probe, dev };
  }

  it('are on the board, or say why not, and wait for a version that they need', async () => {
    const { dev } = await setUp();
    expect((await dev()).links).toEqual([
      { title: 'Runbook', error: expect.stringContaining('runbook') },
      { title: 'Logs', target: 'dev', url: 'https://logs.example.com/dev' },
      { title: 'Logs', target: 'us', url: 'https://logs.example.com/us' },
    ]);
  });

  it('lead from a finding and its notification to the unhealthy target', async () => {
    const setup = await setUp();
    const { engine, id, probe, dev } = setup;
    const freight = await setup.freight('1.0.0');
    await engine.createPromotion(id, { stage: 'dev', freight }, ADA);
    await setup.finish('dev');
    await setup.event('e1', 'dev', '1.0.0');
    await setup.settle();
    await probe('dev', 'True');
    await probe('us', 'True');
    expect((await dev()).findings).toMatchObject([{ links: undefined }]);

    await probe('us', 'False');

    expect((await dev()).findings?.[0].links).toEqual([
      { title: 'Argo CD', target: 'us', url: `${ARGO}/shop-us` },
      { title: 'Logs', target: 'us', url: 'https://logs.example.com/us' },
      { title: 'Release', url: 'https://example.com/1.0.0' },
    ]);
    const recorder = new OutboxRecorder(setup.access);
    await until(async () => !(await setup.knex('outbox').first()));
    await recorder.stop();
    expect(recorder.of('stage-unhealthy')[0].payload.description).toContain(
      `Argo CD (us): ${ARGO}/shop-us Logs (us): https://logs.example.com/us Release: https://example.com/1.0.0`,
    );
  });
});
