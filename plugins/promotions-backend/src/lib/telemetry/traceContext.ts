import {
  context,
  createTraceState,
  isSpanContextValid,
  ROOT_CONTEXT,
  trace,
  TraceFlags,
} from '@opentelemetry/api';
import { TraceContext } from '@promotions/backstage-plugin-promotions-common';
import { randomBytes } from 'node:crypto';

/*
 * Backstage's tracing service does not expose the active span, so this file
 * uses OpenTelemetry directly.
 */

const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

/** Returns the active span as W3C trace context. */
export function currentTrace(): TraceContext | undefined {
  const span = trace.getSpanContext(context.active());
  if (!span || !isSpanContextValid(span)) {
    return undefined;
  }
  const flags = span.traceFlags.toString(16).padStart(2, '0');
  const tracestate = span.traceState?.serialize();
  return {
    traceparent: `00-${span.traceId}-${span.spanId}-${flags}`,
    ...(tracestate && { tracestate }),
  };
}

/** Runs the work in the trace, so that its spans become children of it. */
export function withinTrace<T>(
  { traceparent, tracestate }: TraceContext,
  work: () => T,
): T {
  const [, traceId, spanId, flags] = TRACEPARENT.exec(traceparent) ?? [];
  const span = {
    traceId,
    spanId,
    traceFlags: parseInt(flags, 16),
    isRemote: true,
    ...(tracestate && { traceState: createTraceState(tracestate) }),
  };
  // An invalid trace context starts a new trace.
  const parent =
    traceId !== undefined && isSpanContextValid(span)
      ? trace.setSpanContext(ROOT_CONTEXT, span)
      : ROOT_CONTEXT;
  return context.with(parent, work);
}

/** Runs the work outside the caller's trace. */
export function withoutTrace<T>(work: () => T): T {
  return context.with(ROOT_CONTEXT, work);
}

/** Creates an unsampled trace that other systems can use for correlation. */
export function unrecordedTrace(): TraceContext {
  const traceId = randomBytes(16).toString('hex');
  const spanId = randomBytes(8).toString('hex');
  return { traceparent: `00-${traceId}-${spanId}-0${TraceFlags.NONE}` };
}
