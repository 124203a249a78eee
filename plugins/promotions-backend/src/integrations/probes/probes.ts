import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  backoffDelay,
  nothingDeployed,
  pipelineContext,
  refersToFreight,
  sentence,
  describeLastResult,
  sourceVariables,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { pickSet } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { Observation } from '../../database/Store';
import { QueryContext, querySource } from '../sources/querySource';
import { ProbeInput } from './ProbeInputs';
import {
  Matcher,
  ObservedDeployments,
  ProbeSession,
  QueryResult,
} from './ObservedDeployments';
import { ProbeReports } from './ProbeReports';
import { EventReceiver } from '../events/EventReceiver';
import { RepeatDetector, SeenReport } from '../reportResolver/RepeatDetector';
import { RevisionMatcher } from '../reportResolver/RevisionMatcher';
import { WriteContext, writeResult } from './writeResult';
import { Probe } from './Probe';

export interface ProbeContext extends QueryContext, WriteContext {
  deployments?: {
    observed: ObservedDeployments;
    receiver: Pick<EventReceiver, 'authorize' | 'observe'>;
    matcher: {
      using(...query: Parameters<RevisionMatcher['using']>): Matcher;
    };
    repeats: RepeatDetector;
  };
  /** Runs a request within the concurrency limit. */
  withConcurrencyLimit<T>(run: () => Promise<T>): Promise<T>;
  /**
   * Extends the stored condition without an engine pass, and returns whether it
   * did. See `Store.extendConditions`.
   */
  extend(found: Observation): Promise<boolean>;
}

export interface ProbeSummary {
  hasResponded: boolean;
  /** Set if the probe found nothing but this stored, true condition. */
  unchanged?: Condition;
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
 */
export async function probeOnce(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  watched?: WatchedCondition,
): Promise<ProbeSummary> {
  const { pipelineId, stage, watch } = probe;
  const { version, watchRevision } = input;
  const query = (fresh: boolean) =>
    request(context, probe, input, watched && { ...watched, fresh });
  const first = await query(false);
  const isRepeated = await repeatsTarget(context, probe, input, first);
  const { queriedAt, outcome, reports } = isRepeated
    ? { ...first, reports: undefined }
    : await interpret(context, probe, input, first, () => query(true));
  const toCondition = (report: ProbeResult) =>
    conditionOf(probe, report, { queriedAt, version });
  const write = (from: Parameters<typeof writeResult>[3]) =>
    writeResult(context, probe, version, from, reports);
  if ('error' in outcome) {
    await write(stored => toCondition(unknown(outcome, stored)));
    return { hasResponded: false };
  }
  const published = outcome.report.left;
  if (published?.length) {
    reports?.discardSnapshot();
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
  if (outcome.report.provisional) {
    const { status, observedAt, expiresAt, workloads } = condition;
    await write(stored => {
      if (status === 'False') {
        if (stored?.status !== status) {
          return condition;
        }
        // The status is unchanged, so keep the stored result, which has the details of the
        // failure. Take only the list of changes, which may have grown, from the new one.
        const { changes } = condition.diagnosis ?? {};
        const diagnosis = changes
          ? { ...stored.diagnosis, changes }
          : stored.diagnosis;
        return { ...stored, diagnosis, observedAt, expiresAt };
      }
      if (!stored || (stored.expiresAt ?? '') <= observedAt) {
        return condition;
      }
      // Keep the stored status, but update the workloads: pods change during a
      // long sync, before its health is decided.
      return hasOtherWorkloads(stored, workloads)
        ? { ...stored, workloads }
        : undefined;
    });
    return { hasResponded: true };
  }
  // Always write `False` with an engine pass, because its effect depends on the
  // stage's current freight.
  const isExtended =
    condition.status !== 'False' &&
    !reports?.events.length &&
    (await context.extend({ pipelineId, watchRevision, condition }));
  if (!isExtended) {
    await write(() => condition);
  }
  const isUnchanged = isRepeated && isExtended && condition.status === 'True';
  return { hasResponded: true, ...(isUnchanged && { unchanged: condition }) };
}

/**
 * Queries a source that has a live watch, without a database query or a lease.
 *
 * @returns the condition, `provisional` if the stored one stands for now, or
 * undefined if the target may have changed
 */
export async function peek(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  watched: WatchedCondition,
  stored: Condition,
): Promise<Condition | 'provisional' | undefined> {
  const result = await request(context, probe, input, watched);
  const { queriedAt, outcome } = result;
  if (
    'error' in outcome ||
    !(await repeatsTarget(context, probe, input, result))
  ) {
    return undefined;
  }
  const { provisional, workloads } = outcome.report;
  return provisional && !hasOtherWorkloads(stored, workloads)
    ? 'provisional'
    : conditionOf(probe, outcome.report, { queriedAt, version: input.version });
}

function hasOtherWorkloads(stored: Condition, seen: Condition['workloads']) {
  return seen !== undefined && !isDeepStrictEqual(seen, stored.workloads);
}

/** Whether a result says only that the target still runs its stored version. */
async function repeatsTarget(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  { outcome }: QueryResult,
): Promise<boolean> {
  if ('error' in outcome) {
    return false;
  }
  const { status, provisional, deployment, about, left } = outcome.report;
  if ((provisional ? status === 'False' : status !== 'True') || left?.length) {
    return false;
  }
  const isRepeat = (seen: SeenReport) =>
    comparesAsRepeat(context, probe, input, seen);
  const { current, targets } = input.versions;
  const runsCurrent = targets
    .filter(({ target }) => target === (probe.reportsFor ?? probe.watch.target))
    .flatMap(allReports)
    .every(({ freight }) => current.some(it => it.freight === freight));
  return (
    (!deployment ||
      (probe.reportsFor !== undefined && (await isRepeat(deployment)))) &&
    (!about ||
      (runsCurrent &&
        (await isRepeat({
          ...deployment,
          phase: 'Succeeded',
          revisions: [],
          sources: about,
        }))))
  );
}

async function comparesAsRepeat(
  { deployments, outboundFor }: ProbeContext,
  { reportsFor, watch }: Probe,
  { versions, requester }: ProbeInput,
  seen: SeenReport,
): Promise<boolean> {
  const target = reportsFor ?? watch.target;
  const outbound = () =>
    outboundFor(requester.entity, { for: requester.reachedBy });
  return Boolean(
    target &&
    (await deployments?.repeats.isRepeat({ versions, target, outbound }, seen)),
  );
}

/** Compares a result with the pipeline, and collects the reports that it causes. */
async function interpret(
  context: ProbeContext,
  probe: Probe,
  input: ProbeInput,
  first: QueryResult,
  queryFresh: () => Promise<QueryResult>,
): Promise<QueryResult & { reports?: ProbeReports }> {
  if (!context.deployments) {
    return first;
  }
  const { observed, receiver, matcher } = context.deployments;
  const reports = new ProbeReports(
    context.access,
    context.batches,
    receiver,
    probe.pipelineId,
  );
  const session: ProbeSession = {
    probe,
    version: input.version,
    matcher: matcher.using((_id, query) => reports.query(query)),
    queryFresh,
    isRepeat: seen => comparesAsRepeat(context, probe, input, seen),
    report: (sender, events) => reports.add(sender, events),
  };
  return { ...(await observed.observe(session, first)), reports };
}

/** Calls the source, unless it needs a version and the stage has none. */
async function request(
  context: ProbeContext,
  probe: Probe,
  { requester, isTemplate }: ProbeInput,
  watched: WatchedCondition | undefined,
): Promise<QueryResult> {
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
  return context.withConcurrencyLimit(async () => ({
    // Use the request time: the response may not reflect a deployment that
    // happens in between.
    queriedAt: now(),
    outcome: await querySource(context, {
      ...watch,
      variables,
      requester,
      watch: watched,
    }),
  }));
}

function conditionOf(
  { stage, watch, askedBy }: Probe,
  result: ProbeResult,
  { queriedAt, version }: { queriedAt: Date; version: string | undefined },
): Condition {
  const { status, reason, message, lastKnownStatus, url, diagnosis } = result;
  const at = queriedAt.toISOString();
  const {
    changes,
    leftovers,
    leftoverImages,
    sourceError,
    notApplied,
    unchecked,
    unreadWorkloads,
  } = diagnosis ?? {};
  const whileTrue = pickSet({
    changes,
    leftovers,
    leftoverImages,
    sourceError,
    notApplied,
    unchecked,
    unreadWorkloads,
  });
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
    workloads: result.workloads,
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
      ? `${sentence(error)} ${describeLastResult(lastKnownStatus)}.`
      : error,
    lastKnownStatus,
    // What has changed stays true while the source cannot be read.
    diagnosis: pickSet({ ...diagnosis, changes: stored?.diagnosis?.changes }),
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
