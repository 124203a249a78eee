import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionVersion,
  conditionWhileEmpty,
  isInGracePeriod,
  PendingEvent,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import {
  findCondition,
  withConditions,
} from '../../planner/pass/state/conditions';
import { isOver } from '../../engine/healthChecks';
import { WatchedSnapshot } from '../../database/Store';
import { StageWatch } from '../../database/conditions/stageWatches';
import { matches } from '../reportResolver/observations';
import { ProbeBatches } from './ProbeBatches';
import { ProbeReports } from './ProbeReports';
import { isStillWatched } from './healthChecks';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

export interface WriteContext {
  access: PipelineAccess;
  batches: ProbeBatches;
  logger: LoggerService;
  /** Evicts the cached probe input of a pipeline, which has proved outdated. */
  forgetInput(pipelineId: string): void;
}

type Snapshot = Pick<
  WatchedSnapshot,
  'pipeline' | 'current' | 'targets' | 'conditions' | 'runs'
>;

/** An unchanged result that cannot be extended is written this often. */
const REFRESH_MS = 60_000;

/**
 * Stores the result of a probe, if it is worth a write. The result is discarded
 * if the version has changed since the request, because it could describe
 * either version. The write that changed the version triggers a new probe.
 *
 * @param version - ID of the version that the request was about
 * @param conditionFrom - gets the stored result, if it is about the same version
 * @param reports - applied by the same pass
 */
export async function writeResult(
  { access, batches, logger, forgetInput }: WriteContext,
  probe: StageWatch & { pipelineId: string },
  version: string | undefined,
  conditionFrom: (stored: Condition | undefined) => Condition | undefined,
  reports?: Pick<ProbeReports, 'snapshot' | 'events'>,
): Promise<void> {
  const { pipelineId, watch } = probe;
  const toWrite = (snapshot: Snapshot, now: Date) => {
    if (!isStillWatched(snapshot, probe) || isOver(snapshot, probe)) {
      return undefined;
    }
    if (versionOf(snapshot, probe) !== version) {
      forgetInput(pipelineId);
      return undefined;
    }
    const stored = findCondition(snapshot, { ...watch, stage: probe.stage });
    const found = conditionFrom(
      stored?.freight === version ? stored : undefined,
    );
    if (!found) {
      return undefined;
    }
    const condition = conditionWhileEmpty(snapshot, found);
    return stored &&
      (stored.observedAt > condition.observedAt ||
        !isWorthWriting(snapshot, watch, { stored, condition, now }))
      ? undefined
      : condition;
  };
  const { events = [] } = reports ?? {};
  const initial = await reports?.snapshot;
  const snapshot = initial ?? (await batches.readWatched(pipelineId));
  if (!snapshot || (events.length === 0 && !toWrite(snapshot, access.now()))) {
    return;
  }
  const write = (isFirst: boolean) =>
    batches.change<Condition | 'skipped' | undefined>(pipelineId, {
      apply: (read, { stored: before, now }) => {
        const fresh = isFirst ? withEvents(read, events, snapshot) : read;
        // A step's check is about the promoted version, whatever its target runs. The probe's
        // own events therefore cannot change that version, and only stored events count.
        const pending = probe.askedBy === 'step' ? before.events : fresh.events;
        if (isFirst && pending.length > 0) {
          return { next: fresh, result: 'skipped' };
        }
        const condition = toWrite(fresh, now);
        const stored = condition && findCondition(fresh, condition);
        return {
          next: condition ? withResult(fresh, condition) : fresh,
          result: stored?.status === condition?.status ? undefined : condition,
        };
      },
      ...(isFirst && { initial, withPublished: events.length > 0 }),
    });
  // Pending events may change the version that the result is about. If there are
  // any, the first write only applies them, and the second one stores the result.
  const first = await write(true);
  const changed = first === 'skipped' ? await write(false) : first;
  if (typeof changed === 'object') {
    const { type, stage, status, message = '', url = '' } = changed;
    logger.info(
      `${type} of stage ${stage} of pipeline ${pipelineId} is now ${status}. ${message} ${url}`.trim(),
    );
  }
}

/** Adds the events, except those that another replica has applied since `before`. */
function withEvents(
  snapshot: EngineSnapshot,
  events: PendingEvent[],
  before: Snapshot,
): EngineSnapshot {
  const added = events.filter(event => {
    const [was, is] = [before, snapshot].map(({ targets }) =>
      targets.find(
        it => it.stage === event.stage && it.target === event.target,
      ),
    );
    const isApplied = is && is.at !== was?.at && matches(event, is);
    return !isApplied && !snapshot.events.some(({ id }) => id === event.id);
  });
  return added.length > 0
    ? { ...snapshot, events: [...snapshot.events, ...added] }
    : snapshot;
}

/**
 * Adds the result to the snapshot. If it is about another version, `lastTransitionAt`
 * is reset even if the status is the same, because durations are measured per version.
 */
export function withResult(
  snapshot: EngineSnapshot,
  result: Condition,
): EngineSnapshot {
  const stored = findCondition(snapshot, result);
  const conditions = snapshot.conditions.map(item =>
    item === stored && item.freight !== result.freight
      ? { ...item, lastTransitionAt: result.observedAt }
      : item,
  );
  return withConditions({ ...snapshot, conditions }, [result]);
}

function versionOf(
  snapshot: Snapshot,
  { stage: name, watch, askedBy }: StageWatch,
): string | undefined {
  const stage = snapshot.pipeline.stages.find(item => item.name === name);
  const byStep = askedBy === 'step';
  return stage && conditionVersion(snapshot, stage, { watch, byStep });
}

/**
 * Whether the result has changed, would expire before the next write, or is
 * awaited by the engine.
 */
function isWorthWriting(
  snapshot: Snapshot,
  watch: ConditionWatch,
  {
    stored,
    condition,
    now,
  }: { stored: Condition; condition: Condition; now: Date },
): boolean {
  const age = now.getTime() - Date.parse(stored.observedAt);
  return (
    stored.freight !== condition.freight ||
    stored.status !== condition.status ||
    stored.reason !== condition.reason ||
    stored.message !== condition.message ||
    stored.url !== condition.url ||
    !isDeepStrictEqual(stored.diagnosis, condition.diagnosis) ||
    !isDeepStrictEqual(stored.workloads, condition.workloads) ||
    (stored.expiresAt === undefined) !== (condition.expiresAt === undefined) ||
    age >= Math.min(REFRESH_MS, watch.ttl / 3) ||
    isAwaited(snapshot, condition)
  );
}

/**
 * A run in progress needs every observation. So does a rollback in its grace
 * period, which waits for those that confirm the failure and list the changes.
 */
function isAwaited(
  { runs, conditions }: Snapshot,
  { stage, status, diagnosis }: Condition,
): boolean {
  return (
    runs.some(run => run.stage === stage && run.state === 'Progressing') ||
    ((status === 'False' || diagnosis?.changes !== undefined) &&
      conditions.some(other => other.stage === stage && isInGracePeriod(other)))
  );
}
