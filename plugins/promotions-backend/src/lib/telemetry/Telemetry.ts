import {
  EngineHealth,
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { MetricsService } from '../../alpha';
import { COUNTERS, GAUGES, HISTOGRAMS, Metric } from './metrics';
import { Tracing } from './services';
import {
  currentTrace,
  unrecordedTrace,
  withinTrace,
  withoutTrace,
} from './traceContext';

type Attributes = Record<string, string>;

/** Histogram buckets in seconds, up to steps that take half an hour. */
const BUCKET_BOUNDARIES = [
  0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1800,
];
/** The two queue gauges share one read within this time. */
const SAME_COLLECTION_MS = 1_000;

/**
 * Records metrics and traces through Backstage's services. Nearly free if no
 * exporter is configured.
 */
export class Telemetry {
  readonly #counters;
  readonly #histograms;

  constructor(
    private readonly services: {
      metrics: MetricsService;
      tracing: Tracing;
    },
  ) {
    const { metrics } = services;
    this.#counters = mapOf(COUNTERS, ({ name, unit, description }) =>
      metrics.createCounter(name, { unit, description }),
    );
    this.#histograms = mapOf(HISTOGRAMS, ({ name, unit, description }) =>
      metrics.createHistogram(name, {
        unit,
        description,
        advice: { explicitBucketBoundaries: BUCKET_BOUNDARIES },
      }),
    );
  }

  count(
    counter: keyof typeof COUNTERS,
    attributes: Attributes = {},
    value: number = 1,
  ): void {
    if (value > 0) {
      this.#counters[counter].add(value, attributes);
    }
  }

  /**
   * Records the duration of the work.
   *
   * @param outcome - returns the attributes for its result or error
   */
  async timed<T>(
    histogram: keyof typeof HISTOGRAMS,
    work: () => Promise<T>,
    outcome: (result: { value: T } | { error: unknown }) => Attributes,
  ): Promise<T> {
    const start = performance.now();
    const record = (attributes: Attributes) =>
      this.#histograms[histogram].record(
        (performance.now() - start) / 1_000,
        attributes,
      );
    try {
      const value = await work();
      record(outcome({ value }));
      return value;
    } catch (error) {
      record(outcome({ error }));
      throw error;
    }
  }

  /** Registers the gauges for queue age and length. */
  watchQueues(read: () => Promise<EngineHealth>): void {
    let latest: { at: number; health: Promise<EngineHealth> } | undefined;
    const current = () => {
      const at = performance.now();
      if (!latest || at - latest.at > SAME_COLLECTION_MS) {
        latest = { at, health: read() };
      }
      return latest.health;
    };
    const watch = (
      gauge: 'age' | 'waiting',
      value: (queue: EngineHealth['queues'][number]) => number,
    ) =>
      this.watch(gauge, async observe => {
        const { queues } = await current();
        queues.forEach(queue => observe(value(queue), { queue: queue.name }));
      });
    watch('age', ({ lagMs }) => lagMs / 1_000);
    watch('waiting', ({ waiting }) => waiting);
  }

  /** Registers the gauge for unfinished promotions. */
  watchPromotions(read: () => Promise<Record<string, number>>): void {
    this.watch('open', async observe => {
      for (const [phase, count] of Object.entries(await read())) {
        observe(count, { phase });
      }
    });
  }

  /**
   * Registers the gauge for how long polling each sender's controller has been
   * failing.
   *
   * @param read - returns milliseconds for each failing sender
   */
  watchSenders(
    names: string[],
    read: () => Promise<ReadonlyMap<string, number>>,
  ): void {
    this.watch('unasked', async observe => {
      const unasked = await read();
      names.forEach(sender =>
        observe((unasked.get(sender) ?? 0) / 1_000, { sender }),
      );
    });
  }

  /** Registers a callback that runs whenever the gauge is collected. */
  watch(
    gauge: keyof typeof GAUGES,
    collect: (
      observe: (value: number, attributes: Attributes) => void,
    ) => Promise<void>,
  ): void {
    const { name, unit, description } = GAUGES[gauge];
    this.services.metrics
      .createObservableGauge(name, { unit, description })
      .addCallback(result =>
        collect((value, attributes) => result.observe(value, attributes)),
      );
  }

  /** Wraps a condition source to time its probes. */
  measured<S extends ConditionSource>(source: S): S {
    const probe: S['probe'] = context =>
      this.timed(
        'probe',
        () => source.probe(context),
        result => ({
          uses: source.uses,
          outcome: 'error' in result ? 'error' : 'ok',
        }),
      );
    return Object.assign(Object.create(source), { probe });
  }

  /**
   * Returns the trace of a new promotion: the requester's, or a new trace with
   * a root span.
   */
  async traceOf(
    promotion: { stage: string; trigger: string },
    pipelineId: string,
  ): Promise<TraceContext> {
    // An automatic promotion is not part of the request that triggered the
    // pass.
    const callerTrace =
      promotion.trigger === 'policy' ? undefined : currentTrace();
    return (
      callerTrace ??
      (await withoutTrace(() =>
        this.services.tracing.startActiveSpan(
          'promotions.promotion',
          {
            attributes: {
              'promotions.pipeline': pipelineId,
              'promotions.stage': promotion.stage,
              'promotions.trigger': promotion.trigger,
            },
          },
          async () => currentTrace(),
        ),
      )) ??
      unrecordedTrace()
    );
  }

  /**
   * Times a step attempt and records it as a span in the trace of its work.
   *
   * @param run - receives the trace context to propagate
   */
  async attempt<T>(
    work: {
      ref: { kind: string; id: string };
      pipelineId: string;
      plan: { stage: { name: string }; trace?: TraceContext };
    },
    step: StepRecord,
    run: (trace: TraceContext | undefined) => Promise<T>,
  ): Promise<T> {
    const { ref, pipelineId, plan } = work;
    const traced = () =>
      this.services.tracing.startActiveSpan(
        `promotions.step ${step.uses}`,
        {
          attributes: {
            'promotions.pipeline': pipelineId,
            'promotions.stage': plan.stage.name,
            [`promotions.${ref.kind}`]: ref.id,
            'promotions.step': step.id,
            'promotions.step.uses': step.uses,
            'promotions.step.attempt': step.attempts,
          },
        },
        async span => {
          const result = await run(currentTrace() ?? plan.trace);
          const outcome = outcomeOf({ value: result });
          span.setAttribute('promotions.step.outcome', outcome);
          if (outcome === 'Failed' || outcome === 'Errored') {
            span.setStatus({ code: 'error' });
          }
          return result;
        },
      );
    return this.timed(
      'step',
      () => (plan.trace ? withinTrace(plan.trace, traced) : traced()),
      result => ({ uses: step.uses, outcome: outcomeOf(result) }),
    );
  }
}

/** Returns the step's status, or `Errored` if it threw. */
function outcomeOf(result: { value: unknown } | { error: unknown }): string {
  if ('error' in result) {
    return 'Errored';
  }
  const stepResult = result.value as
    { status?: string; result?: { status?: string } } | undefined;
  return stepResult?.status ?? stepResult?.result?.status ?? 'Unknown';
}

function mapOf<K extends string, T>(
  metrics: Record<K, Metric>,
  create: (metric: Metric, key: K) => T,
): Record<K, T> {
  return Object.fromEntries(
    (Object.keys(metrics) as K[]).map(key => [key, create(metrics[key], key)]),
  ) as Record<K, T>;
}
