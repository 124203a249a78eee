import {
  Condition,
  ConditionWatch,
  conditionWhileEmpty,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findCondition,
  withConditions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ConditionReport,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { changePipeline, PipelineAccess } from '../engine/changePipeline';
import { isOver } from '../engine/healthChecks';
import { Observation, WatchedSnapshot } from '../store/Store';
import { AskContext, askSource, Asker } from './askSource';
import { isStillWatched, StageWatch } from './healthChecks';
import { SeenDeployments } from './SeenDeployments';

/** One condition that is watched. */
export interface Probe extends StageWatch {
  pipelineId: string;
  /** The target whose deployments it reports. */
  reportsFor?: string;
  /** Targets without a reporter, where it would be one if it named any. */
  couldReportFor?: string[];
}

/** What a probe needs of its surroundings. */
export interface ProbeContext extends AskContext {
  access: PipelineAccess;
  deployments?: SeenDeployments;
  /** Asks when there is a place for it. */
  inTurn<T>(ask: () => Promise<T>): Promise<T>;
  /** Whether the condition was extended, and nobody else has to know: see the store. */
  extend(found: Observation): Promise<boolean>;
}

/** A value that has not changed is still written this often while something is under way. */
const REFRESH_MS = 60_000;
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
  asker: Asker,
  watched?: WatchedCondition,
): Promise<boolean> {
  const { pipelineId, stage, watch } = probe;
  const { store, now } = context.access;
  const ask = (fresh: boolean) =>
    context.inTurn(async () => ({
      // When it was asked, not when it answered: what is deployed in between is
      // not what the answer is about.
      askedAt: now(),
      asked: await askSource(context, {
        ...watch,
        asker,
        watch: watched && { ...watched, fresh },
      }),
    }));
  const { askedAt, asked } = await (context.deployments?.take(probe, ask) ??
    ask(false));
  if ('error' in asked) {
    await writeNews(context, probe, known =>
      conditionOf(probe, unknown(asked.error, known), askedAt),
    );
    return false;
  }
  const { left } = asked.report;
  if (left?.length) {
    // First, so that the pass below understands who has reported it already.
    await store.saveLeftOutside({ pipelineId, stage, watch, left });
  }
  const condition = conditionOf(probe, asked.report, askedAt);
  if (asked.report.provisional) {
    await writeNews(context, probe, known =>
      (known?.expiresAt ?? '') > condition.observedAt ? undefined : condition,
    );
    return true;
  }
  // Whether it counts depends on what the stage runs.
  const mayExtend = condition.status !== 'False';
  if (!mayExtend || !(await context.extend({ pipelineId, condition }))) {
    await writeNews(context, probe, () => condition);
  }
  return true;
}

/** Writes the condition where there is anything to tell. */
async function writeNews(
  { access, logger }: ProbeContext,
  probe: Probe,
  conditionFrom: (known: Condition | undefined) => Condition | undefined,
): Promise<void> {
  const news = (snapshot: Omit<WatchedSnapshot, 'declared'>, now: Date) => {
    if (!isStillWatched(snapshot, probe) || isOver(snapshot, probe)) {
      // What is known of it was forgotten while the source was asked, or it
      // is about something newer.
      return undefined;
    }
    const known = findCondition(snapshot, {
      ...probe.watch,
      stage: probe.stage,
    });
    const found = conditionFrom(known);
    if (!found) {
      return undefined;
    }
    const condition = conditionWhileEmpty(snapshot, found);
    return known &&
      (known.observedAt > condition.observedAt ||
        !isWorthWriting(snapshot, probe.watch, { known, condition, now }))
      ? undefined
      : condition;
  };
  const snapshot = await access.store.readWatched(probe.pipelineId);
  if (snapshot && news(snapshot, access.now())) {
    const changed = await changePipeline(
      access,
      probe.pipelineId,
      (fresh, now) => {
        const condition = news(fresh, now);
        const known = condition && findCondition(fresh, condition);
        return {
          ...(condition && { next: withConditions(fresh, [condition]) }),
          result: known?.status === condition?.status ? undefined : condition,
        };
      },
    );
    if (changed) {
      const { type, stage, status, message = '', url = '' } = changed;
      logger.info(
        `${type} of stage ${stage} of pipeline ${probe.pipelineId} is now ${status}. ${message} ${url}`.trim(),
      );
    }
  }
}

function conditionOf(
  { stage, watch, askedBy }: Probe,
  { status, reason, message, url }: ConditionReport,
  askedAt: Date,
): Condition {
  const at = askedAt.toISOString();
  return {
    type: watch.type,
    stage,
    target: watch.target,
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
 * Runs that wait need every observation; otherwise only news is written, and
 * what would expire before it can be written again.
 */
function isWorthWriting(
  snapshot: Pick<WatchedSnapshot, 'runs'>,
  watch: ConditionWatch,
  {
    known,
    condition,
    now,
  }: { known: Condition; condition: Condition; now: Date },
): boolean {
  const age = now.getTime() - Date.parse(known.observedAt);
  return (
    known.status !== condition.status ||
    known.reason !== condition.reason ||
    known.message !== condition.message ||
    known.url !== condition.url ||
    (known.expiresAt === undefined) !== (condition.expiresAt === undefined) ||
    age >= Math.min(REFRESH_MS, watch.ttl / 3) ||
    snapshot.runs.some(
      run => run.stage === condition.stage && run.state === 'Progressing',
    )
  );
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
        Math.min(every * 2 ** Math.min(failures - 1, 10), MAX_BACKOFF_MS),
      );
}
