import { context, metrics, propagation, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics';
import {
  BasicTracerProvider,
  InMemorySpanExporter,
  ReadableSpan,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-base';

/** A data point. For a histogram, the value is the count. */
export interface DataPoint {
  attributes: Record<string, unknown>;
  value: number;
}

/** An in-memory OpenTelemetry SDK. */
export class Collector {
  readonly #spans = new InMemorySpanExporter();
  readonly #measured = new InMemoryMetricExporter(AggregationTemporality.DELTA);
  readonly #reader = new PeriodicExportingMetricReader({
    exporter: this.#measured,
    exportIntervalMillis: 2 ** 30,
  });
  readonly #tracers = new BasicTracerProvider({
    spanProcessors: [new SimpleSpanProcessor(this.#spans)],
  });
  readonly #meters = new MeterProvider({ readers: [this.#reader] });

  /** Registers it globally for this process. */
  install() {
    context.setGlobalContextManager(
      new AsyncLocalStorageContextManager().enable(),
    );
    trace.setGlobalTracerProvider(this.#tracers);
    metrics.setGlobalMeterProvider(this.#meters);
  }

  async uninstall() {
    await this.#meters.shutdown();
    context.disable();
    trace.disable();
    metrics.disable();
    propagation.disable();
  }

  /** Returns the data points since the last call, by metric. */
  async collected(): Promise<Map<string, DataPoint[]>> {
    this.#measured.reset();
    await this.#reader.forceFlush();
    return new Map(
      this.#measured
        .getMetrics()
        .flatMap(({ scopeMetrics }) => scopeMetrics)
        .flatMap(scope => scope.metrics)
        .map(metric => [
          metric.descriptor.name,
          metric.dataPoints.map(({ attributes, value }) => ({
            attributes,
            value: typeof value === 'number' ? value : value.count,
          })),
        ]),
    );
  }

  /** Returns the finished spans. */
  spans(): ReadableSpan[] {
    return this.#spans.getFinishedSpans();
  }

  resetSpans() {
    this.#spans.reset();
  }
}
