import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';
import {
  backoffDelay,
  nothingDeployed,
  pipelineContext,
  refersToFreight,
  sourceVariables,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ConditionReport,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { Observation } from '../../database/Store';
import { AskContext, askSource } from '../watcher/askSource';
import { StageWatch } from './healthChecks';
import { ProbeInput } from './ProbeInputs';
import { SeenDeployments } from './SeenDeployments';
import { WriteContext, writeResult } from './writeResult';

/** One condition that is watched. */
export interface Probe extends StageWatch {
  pipelineId: string;
  /** The target whose deployments it reports. */
  reportsFor?: string;
  /** Targets without a reporter, where it would be one if it named any. */
  couldReportFor?: string[];
}

/** What a probe needs of its surroundings. */
export interface ProbeContext extends AskContext, WriteContext {
  deployments?: SeenDeployments;
  /** Asks when there is a place for it. */
  inTurn<T>(ask: () => Promise<T>): Promise<T>;
  /** Whether the condition was extended, and nobody else has to know: see the store. */
  extend(found: Observation): Promise<boolean>;
}

/** Failing probes are asked less and less often, up to this. */
const MAX_BACKOFF_MS = 5 * 60_000;

/**
 * Asks the condition source once and writes what it said, which counts as long
 * as its time to live. An error makes the condition `Unknown`, with the last
 * value in its message. Most of the time it says what it said before: then all
 * but the condition is left alone.
 *
 * @returns whether the source answered
 */
export async function probeOnce(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  watched?: WatchedCondition,
): Promise<boolean> {
  const { pipelineId, stage, watch } = probe;
  const { version, watchRevision } = input;
  const { askedAt, asked } = await request(context, probe, input, watched);
  const toCondition = (report: ConditionReport) =>
    conditionOf(probe, report, { askedAt, version });
  const write = (from: Parameters<typeof writeResult>[3]) =>
    writeResult(context, probe, version, from);
  if ('error' in asked) {
    await write(known => toCondition(unknown(asked.error, known)));
    return false;
  }
  const { left } = asked.report;
  if (left?.length) {
    // First, so that the pass below understands who has reported it already.
    await context.access.store.saveLeftOutside({
      pipelineId,
      stage,
      watch,
      left,
    });
  }
  const condition = toCondition(asked.report);
  if (asked.report.provisional) {
    await write(known =>
      (known?.expiresAt ?? '') > condition.observedAt ? undefined : condition,
    );
    return true;
  }
  // Whether it counts depends on what the stage runs.
  const mayExtend = condition.status !== 'False';
  if (
    !mayExtend ||
    !(await context.extend({ pipelineId, watchRevision, condition }))
  ) {
    await write(() => condition);
  }
  return true;
}

/** Calls the source, unless it needs a version and the stage has none. */
async function request(
  context: ProbeContext,
  probe: Probe,
  { asker, isTemplate }: ProbeInput,
  watched: WatchedCondition | undefined,
): Promise<{ askedAt: Date; asked: Awaited<ReturnType<typeof askSource>> }> {
  const { stage, watch, askedBy } = probe;
  const { now } = context.access;
  const isEmpty = !asker.freight?.length;
  if (isEmpty && askedBy === 'probe' && refersToFreight(watch.config)) {
    return { askedAt: now(), asked: { report: nothingDeployed(stage) } };
  }
  const variables = isTemplate
    ? {
        ...sourceVariables(asker),
        pipeline: pipelineContext(asker.pipeline),
        entity: asker.entity,
      }
    : undefined;
  const ask = (fresh: boolean) =>
    context.inTurn(async () => ({
      // When it was asked, not when it answered: what is deployed in between is
      // not what the answer is about.
      askedAt: now(),
      asked: await askSource(context, {
        ...watch,
        variables,
        asker,
        watch: watched && { ...watched, fresh },
      }),
    }));
  return context.deployments?.take(probe, ask) ?? ask(false);
}

function conditionOf(
  { stage, watch, askedBy }: Probe,
  { status, reason, message, url }: ConditionReport,
  { askedAt, version }: { askedAt: Date; version: string | undefined },
): Condition {
  const at = askedAt.toISOString();
  return {
    type: watch.type,
    stage,
    target: watch.target,
    freight: version,
    status,
    reason,
    message,
    url,
    source: `${askedBy}:${watch.uses}`,
    observedAt: at,
    lastTransitionAt: at,
    // That nothing is known does not become less true, nor what is over.
    expiresAt:
      status === 'Unknown' || status === watch.until
        ? undefined
        : new Date(askedAt.getTime() + watch.ttl).toISOString(),
  };
}

function unknown(error: string, known: Condition | undefined): ConditionReport {
  const last =
    known && known.status !== 'Unknown'
      ? ` It was ${known.status} before.`
      : known?.message?.match(/ It was \S+ before\.$/)?.[0] ?? '';
  return {
    status: 'Unknown',
    reason: 'ProbeFailed',
    message: last && !/[.!?]$/.test(error) ? `${error}.${last}` : error + last,
    url: known?.url,
  };
}

/**
 * Milliseconds until the next probe after `failures` failed ones in a row. One
 * that answers is asked again early enough that its answer never expires.
 */
export function nextProbeIn(
  { every, ttl }: Pick<ConditionWatch, 'every' | 'ttl'>,
  failures: number,
): number {
  return failures === 0
    ? Math.min(every, ttl / 3)
    : Math.max(
        every,
        backoffDelay(Math.min(failures - 1, 10), {
          initialMs: every,
          maxMs: MAX_BACKOFF_MS,
        }),
      );
}
