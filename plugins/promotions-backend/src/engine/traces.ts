import { TraceContext } from '@promotions/backstage-plugin-promotions-common';
import { PipelineChanges, Store } from '../database/Store';

/** Creates trace contexts for promotions. */
export interface Traces {
  traceOf(
    promotion: { stage: string; trigger: string },
    pipelineId: string,
  ): Promise<TraceContext>;
}

/**
 * Assigns a trace to each new promotion, and to each new task the trace of the
 * promotion that brought its freight. Runs after the decision, which must not
 * depend on traces.
 */
export async function withTraces(
  access: { store: Pick<Store, 'getPromotion'>; telemetry?: Traces },
  pipelineId: string,
  changes: PipelineChanges,
): Promise<PipelineChanges> {
  const { telemetry, store } = access;
  const { appended } = changes;
  if (
    !telemetry ||
    !appended ||
    appended.promotions.length + appended.tasks.length === 0
  ) {
    return changes;
  }
  const traces = new Map<string, TraceContext | undefined>();
  const promotions = [];
  for (const created of appended.promotions) {
    const { promotion, plan } = created;
    const trace =
      plan.trace ?? (await telemetry.traceOf(promotion, pipelineId));
    traces.set(promotion.id, trace);
    promotions.push({ ...created, plan: { ...plan, trace } });
  }
  const tasks = [];
  for (const created of appended.tasks) {
    const { task, plan } = created;
    // Without a promotion, the tasks of a run share one trace.
    const key = task.promotionId ?? task.runId;
    if (!traces.has(key)) {
      const promotion =
        task.promotionId === undefined
          ? undefined
          : await store.getPromotion(task.promotionId);
      traces.set(
        key,
        promotion?.plan.trace ??
          (await telemetry.traceOf(
            { stage: task.stage, trigger: 'policy' },
            pipelineId,
          )),
      );
    }
    tasks.push({ ...created, plan: { ...plan, trace: traces.get(key) } });
  }
  return { ...changes, appended: { ...appended, promotions, tasks } };
}
