import { TraceContext } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  linearPipeline,
} from '@promotions/testkit/engine';

/** Telemetry that returns numbered traces. */
function numberedTraces() {
  const triggers: string[] = [];
  return {
    asked: triggers,
    count: () => {},
    timed: <T>(_: string, work: () => Promise<T>) => work(),
    traceOf: async ({
      trigger,
    }: {
      trigger: string;
    }): Promise<TraceContext> => {
      triggers.push(trigger);
      const n = String(triggers.length).padStart(32, '0');
      return { traceparent: `00-${n}-${'1'.repeat(16)}-01` };
    },
  };
}

describeSqlite('the trace of a promotion', databases => {
  async function setUp(automatic: string[] = []) {
    const pipeline = linearPipeline();
    for (const stage of pipeline.stages) {
      stage.verification = {
        tasks: [
          {
            id: 'smoke',
            blocking: true,
            steps: stage.promotion.steps,
          },
        ],
      };
    }
    const fixture = await createTestEngine(databases, { pipeline, automatic });
    const telemetry = numberedTraces();
    Object.assign(fixture.access, { telemetry });
    const traceOf = async (id: string) =>
      (await fixture.store.getPromotion(id))?.plan.trace?.traceparent;
    return { ...fixture, telemetry, traceOf };
  }

  it('is stored with it and shared by its tasks', async () => {
    const { engine, store, id, telemetry, traceOf, freight, event } =
      await setUp();
    const version = await freight('1.0.0');
    const { promotion } = await engine.createPromotion(
      id,
      { stage: 'dev', freight: version },
      ADA,
    );
    const trace = await traceOf(promotion!.id);
    expect(trace).toMatch(/-0{31}1-/);

    const lease = await store.claimWork(
      { kind: 'promotion', id: promotion!.id },
      'worker',
      new Date(),
      20_000,
    );
    await engine.finishPromotion(lease!.promotion!, lease!.fence, 'Succeeded');
    await event('e1', 'dev', '1.0.0');
    await engine.reconcile(id);

    const tasks = (await store.readSnapshot(id))!.tasks;
    expect(tasks).toHaveLength(1);
    const task = await store.getTask(tasks[0].id);
    expect(task?.plan.trace?.traceparent).toBe(trace);
    expect(telemetry.asked).toEqual(['person']);
  });

  it('is created for an automatic promotion', async () => {
    const { engine, id, telemetry, traceOf, promotions, freight } = await setUp(
      ['dev'],
    );
    await freight('1.0.0');
    await engine.reconcile(id);
    const [promotion] = await promotions('dev');

    expect(promotion.trigger).toBe('policy');
    expect(await traceOf(promotion.id)).toMatch(/-0{31}1-/);
    expect(telemetry.asked).toEqual(['policy']);
  });

  it('is created for the tasks of freight that arrived without a promotion', async () => {
    const { engine, reports, store, id, telemetry, clock } = await setUp();
    await reports.accept(
      {
        id: 'e1',
        at: clock.now.toISOString(),
        pipeline: id,
        stage: 'dev',
        target: 'dev',
        revision: '2.0.0',
        phase: 'Succeeded',
      },
      { name: 'cluster', mayReportFor: () => true },
    );
    await engine.reconcile(id);

    const [task] = (await store.readSnapshot(id))!.tasks;
    expect(task.promotionId).toBeUndefined();
    expect((await store.getTask(task.id))?.plan.trace).toBeDefined();
    expect(telemetry.asked).toEqual(['policy']);
  });
});
