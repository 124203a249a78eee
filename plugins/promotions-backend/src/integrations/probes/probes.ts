import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';
import {
  backoffDelay,
  nothingDeployed,
  pipelineContext,
  refersToFreight,
  sentence,
  sourceVariables,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ConditionReport,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { Observation } from '../../database/Store';
import { QueryContext, querySource } from '../sources/querySource';
import { withTimelyCommits } from './attributeFailure';
import { StageWatch } from '../../database/conditions/stageWatches';
import { ProbeInput } from './ProbeInputs';
import { ObservedDeployments } from './ObservedDeployments';
import { WriteContext, writeResult } from './writeResult';

export interface Probe extends StageWatch {
  pipelineId: string;
  /** The target whose deployments it reports. */
  reportsFor?: string;
  /**
   * Targets without a reporter that this probe could report for if it set
   * `target`.
   */
  couldReportFor?: string[];
}

export interface ProbeContext extends QueryContext, WriteContext {
  deployments?: ObservedDeployments;
  /** Runs a request within the concurrency limit. */
  withConcurrencyLimit<T>(run: () => Promise<T>): Promise<T>;
  /**
   * Extends the stored condition without an engine pass, and returns whether it
   * did. See `Store.extendConditions`.
   */
  extend(found: Observation): Promise<boolean>;
}

type ProbeResult = ConditionReport & Pick<Condition, 'lastKnownStatus'>;

/** Maximum delay between failing probes. */
const MAX_BACKOFF_MS = 5 * 60_000;
/**
 * The first failures back off less, so that a recovery within five minutes is
 * seen before it would cause a notification.
 */
const EARLY_BACKOFF = { failures: 10, maxMs: 60_000 };

/**
 * Queries the condition source once and stores the result, which is valid for
 * its TTL. An error makes the condition `Unknown`, with the last status in its
 * message. An unchanged result only extends the stored condition.
 *
 * @returns whether the source responded
 */
export async function probeOnce(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  watched?: WatchedCondition,
): Promise<boolean> {
  const { pipelineId, stage, watch } = probe;
  const { version, watchRevision } = input;
  const { queriedAt, outcome } = await request(context, probe, input, watched);
  const toCondition = (report: ProbeResult) =>
    conditionOf(probe, report, { queriedAt, version });
  const write = (from: Parameters<typeof writeResult>[3]) =>
    writeResult(context, probe, version, from);
  if ('error' in outcome) {
    await write(stored => toCondition(unknown(outcome, stored)));
    return false;
  }
  const published = outcome.report.left;
  if (published?.length) {
    // Save this first, so that the engine pass below can match earlier reports.
    await context.access.store.saveOutsideRevisions(
      {
        pipelineId,
        stage,
        watch,
        published,
      },
      context.access.now(),
    );
  }
  const condition = toCondition(outcome.report);
  const toStore = (stored?: Condition) =>
    withTimelyCommits(condition, stored, outcome.report.lastChange?.at);
  if (outcome.report.provisional) {
    const { status, observedAt, expiresAt } = condition;
    await write(stored => {
      if (status === 'False') {
        // The stored result has the details of the failure.
        return stored?.status === status
          ? { ...stored, observedAt, expiresAt }
          : toStore(stored);
      }
      return (stored?.expiresAt ?? '') > observedAt
        ? undefined
        : toStore(stored);
    });
    return true;
  }
  // The effect of `False` depends on the stage's current freight.
  const mayExtend = condition.status !== 'False';
  if (
    !mayExtend ||
    !(await context.extend({ pipelineId, watchRevision, condition }))
  ) {
    await write(toStore);
  }
  return true;
}

/** Calls the source, unless it needs a version and the stage has none. */
async function request(
  context: ProbeContext,
  probe: Probe,
  { requester, isTemplate, version }: ProbeInput,
  watched: WatchedCondition | undefined,
): Promise<{
  queriedAt: Date;
  outcome: Awaited<ReturnType<typeof querySource>>;
}> {
  const { stage, watch, askedBy } = probe;
  const { now } = context.access;
  const isEmpty = !requester.freight?.length;
  if (isEmpty && askedBy === 'probe' && refersToFreight(watch.config)) {
    return { queriedAt: now(), outcome: { report: nothingDeployed(stage) } };
  }
  const variables = isTemplate
    ? {
        ...sourceVariables(requester),
        pipeline: pipelineContext(requester.pipeline),
        entity: requester.entity,
      }
    : undefined;
  const query = (fresh: boolean) =>
    context.withConcurrencyLimit(async () => ({
      // Use the request time: the response may not reflect a deployment that
      // happens in between.
      queriedAt: now(),
      outcome: await querySource(context, {
        ...watch,
        variables,
        requester,
        watch: watched && { ...watched, fresh },
      }),
    }));
  return context.deployments?.observe(probe, query, version) ?? query(false);
}

function conditionOf(
  { stage, watch, askedBy }: Probe,
  { status, reason, message, lastKnownStatus, url, diagnosis }: ProbeResult,
  { queriedAt, version }: { queriedAt: Date; version: string | undefined },
): Condition {
  const at = queriedAt.toISOString();
  const { leftovers, sourceError, unchecked } = diagnosis ?? {};
  const whileTrue =
    leftovers || sourceError || unchecked
      ? {
          ...(leftovers && { leftovers }),
          ...(sourceError && { sourceError }),
          ...(unchecked && { unchecked }),
        }
      : undefined;
  return {
    type: watch.type,
    stage,
    target: watch.target,
    freight: version,
    status,
    reason,
    message,
    lastKnownStatus,
    diagnosis: status === 'True' ? whileTrue : diagnosis,
    url,
    source: `${askedBy}:${watch.uses}`,
    observedAt: at,
    lastTransitionAt: at,
    // `Unknown` and final statuses never expire.
    expiresAt:
      status === 'Unknown' || status === watch.until
        ? undefined
        : new Date(queriedAt.getTime() + watch.ttl).toISOString(),
  };
}

function unknown(
  { error, diagnosis }: { error: string } & Pick<Condition, 'diagnosis'>,
  stored: Condition | undefined,
): ProbeResult {
  const lastKnownStatus =
    stored?.status === 'Unknown' ? stored.lastKnownStatus : stored?.status;
  return {
    status: 'Unknown',
    reason: 'ProbeFailed',
    message: lastKnownStatus
      ? `${sentence(error)} It was ${lastKnownStatus} before.`
      : error,
    lastKnownStatus,
    diagnosis,
    url: stored?.url,
  };
}

/**
 * Milliseconds until the next probe after `failures` consecutive failures. A
 * successful probe is repeated before its result expires.
 */
export function nextProbeIn(
  { every, ttl }: Pick<ConditionWatch, 'every' | 'ttl'>,
  failures: number,
): number {
  return failures === 0
    ? Math.min(every, ttl / 3)
    : Math.max(
        every,
        backoffDelay(failures - 1, {
          initialMs: every,
          maxMs:
            failures <= EARLY_BACKOFF.failures
              ? EARLY_BACKOFF.maxMs
              : MAX_BACKOFF_MS,
        }),
      );
}
