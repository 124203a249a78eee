import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  singleStagePipeline,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { brokenDocument, goodDocument } from '@promotions/testkit/fixtures';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';
import { runnerOf } from '../worker/__testUtils__/work';

const REMOVED = 'dev was removed from the pipeline.';
const ARCHIVED = 'The catalog no longer declares the pipeline.';

describeAnyDatabase('a promotion without its rules', databases => {
  let started: TestEngine | undefined;
  afterEach(() => started?.stop());

  async function setUp() {
    const pipeline = singleStagePipeline({
      stage: { promotion: { steps: [{ uses: 'deploy' }] } },
    });
    const setup = await createTestEngine(databases, { pipeline });
    started = setup;
    const { store, access } = setup;
    const deploy = jest.fn(() => ({ status: 'Succeeded' }));
    return {
      ...setup,
      deploy,
      work: () => setup.startWorker({ runners: [runnerOf('deploy', deploy)] }),
      declare: (stages = pipeline.stages) =>
        store.savePipelineDocument(
          goodDocument({ pipeline: { ...pipeline, stages } }),
          access.now(),
        ),
      archive: () =>
        store.archivePipelines('component:default/podinfo', [], access.now()),
    };
  }

  it('ends when its stage is removed, and notifies the requester', async () => {
    const setup = await setUp();
    const running = await setup.promote('1.0.0');
    await setup.promote('2.0.0');
    await setup.declare([]);
    expect(await setup.engine.readMergeBlockers(setup.id, running.id)).toEqual([
      { gate: 'rules:missing', message: REMOVED },
    ]);
    setup.work();
    await setup.waitForEnd(running);
    expect(setup.deploy).not.toHaveBeenCalled();
    const ended = { phase: 'Aborted', message: REMOVED };
    expect(await setup.promotions()).toMatchObject([ended, ended]);
    const notified = { entityRef: [ADA.ref], description: REMOVED };
    expect(await OutboxRecorder.drain(setup)).toMatchObject([
      notified,
      notified,
    ]);
  });

  it('continues while the document has an error', async () => {
    const setup = await setUp();
    const running = await setup.promote('1.0.0');
    await setup.store.savePipelineDocument(brokenDocument(), setup.clock.now);
    setup.work();
    expect(await setup.waitForEnd(running)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('finishes if it is a rollback, and notifies its failure', async () => {
    const setup = await setUp();
    for (const version of ['1.0.0', '2.0.0']) {
      await setup.promote(version);
      await setup.finish('dev');
    }
    const rollback = await setup.promote('1.0.0');
    await setup.declare([]);
    await setup.settle();
    await OutboxRecorder.drain(setup);
    setup.deploy.mockReturnValue({ status: 'Failed' });
    setup.work();
    expect(await setup.waitForEnd(rollback)).toMatchObject({ phase: 'Failed' });
    expect(await OutboxRecorder.drain(setup)).toMatchObject([
      { entityRef: [ADA.ref], severity: 'high' },
    ]);
  });

  it('waits for an archived pipeline to return', async () => {
    const setup = await setUp();
    const running = await setup.promote('1.0.0');
    await setup.archive();
    setup.work();
    await until(
      async () => (await setup.details(running)).steps[0].message === ARCHIVED,
    );
    await until(() =>
      setup.knex('promotions').whereNull('lease_worker').first(),
    );
    expect(setup.deploy).not.toHaveBeenCalled();
    await setup.declare();
    setup.advanceSeconds(15);
    expect(await setup.waitForEnd(running)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('ends once its pipeline has been archived for 15 minutes', async () => {
    const setup = await setUp();
    await setup.promote('1.0.0');
    await setup.promote('2.0.0');
    await setup.archive();
    const after = async (seconds: number) => {
      setup.advanceSeconds(seconds);
      await setup.settle();
      return (await setup.promotions()).map(
        it => it.abortRequestedBy && it.message,
      );
    };
    expect(await after(899)).toEqual([undefined, undefined]);
    expect(await after(1)).toEqual([ARCHIVED, ARCHIVED]);
  });

  it('has no task that starts in an archived pipeline', async () => {
    const setup = await setUp();
    await setup.declare(
      singleStagePipeline({
        stage: {
          promotion: { steps: [{ uses: 'deploy' }] },
          promotionTasks: [{ uses: 'deploy' }],
        },
      }).stages,
    );
    await setup.promote('1.0.0');
    await setup.finish('dev');
    await setup.archive();
    setup.work();
    await until(() =>
      setup.knex('task_steps').where({ message: ARCHIVED }).first(),
    );
    setup.advanceSeconds(900);
    await setup.settle();
    await until(() => setup.knex('tasks').whereNotNull('finished_at').first());
    expect(setup.deploy).not.toHaveBeenCalled();
  });

  it('is not merged after its stage has left the environment', async () => {
    const setup = await setUp();
    const { id } = await setup.promote('1.0.0');
    await setup.knex('promotions').update({ environment: 'production' });
    expect(await setup.engine.readMergeBlockers(setup.id, id)).toMatchObject([
      { message: 'dev has left the environment production since the request.' },
    ]);
  });
});
