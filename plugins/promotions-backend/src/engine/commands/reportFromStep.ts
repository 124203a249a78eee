import { Condition } from '@promotions/backstage-plugin-promotions-common';
import {
  conditionAt,
  ENGINE_ACTOR,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepCondition } from '@promotions/backstage-plugin-promotions-node';
import {
  findCondition,
  withConditions,
} from '../../planner/pass/state/conditions';
import { appendTimeline } from '../../planner/pass/state/appended';
import { changePipeline } from '../changePipeline';
import { LeaseRef } from '../work/leaseRef';
import { MAX_CONDITIONS } from './reportCondition';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/** The leased work whose step reports conditions. */
export interface ReportingWork extends LeaseRef {
  pipelineId: string;
  stage: string;
  /** Freight IDs. */
  freight: string[];
  /** For a task, the promotion that brought the freight into the stage. */
  promotionId?: string;
}

/**
 * Records the conditions that a step of a promotion or task reports. Skips
 * those whose stage or target no longer exists, and those over the limit.
 *
 * @returns a message for each skipped condition
 * @throws LeaseLostError if the worker has lost its lease
 */
export async function reportFromStep(
  access: PipelineAccess,
  work: ReportingWork,
  uses: string,
  reported: StepCondition[],
): Promise<string[]> {
  const report = (read: EngineSnapshot, now: Date) => {
    const skipped: string[] = [];
    let next = read;
    for (const condition of reported) {
      const problem = problemOf(
        next,
        work,
        condition,
        access.conditionsPerStage,
      );
      if (problem) {
        skipped.push(problem);
      } else {
        next = recordCondition(next, {
          ...conditionOf(work, uses, condition),
          observedAt: now.toISOString(),
          lastTransitionAt: now.toISOString(),
        });
      }
    }
    return { next, result: skipped };
  };
  return changePipeline(access, work.pipelineId, report, { holder: work });
}

/**
 * Updates the conditions that work has left behind, after its lease has ended. A
 * condition with another URL belongs to later work, and stays as it is.
 */
export function reportAfterWork(
  access: PipelineAccess,
  work: ReportingWork,
  uses: string,
  reported: StepCondition[],
): Promise<void> {
  return changePipeline(access, work.pipelineId, (read, now) => {
    const at = now.toISOString();
    const next = reported
      .map(it => conditionOf(work, uses, it))
      .filter(it => it.url && findCondition(read, it)?.url === it.url)
      .map(it => ({ ...it, observedAt: at, lastTransitionAt: at }))
      .reduce(recordCondition, read);
    return { next, result: undefined };
  });
}

function problemOf(
  { pipeline, conditions }: EngineSnapshot,
  work: ReportingWork,
  { type, target }: StepCondition,
  limit: number = MAX_CONDITIONS,
): string | undefined {
  const stage = pipeline.stages.find(({ name }) => name === work.stage);
  if (!stage) {
    return `The condition ${type} was not recorded: the pipeline no longer has a stage ${work.stage}.`;
  }
  if (target !== undefined && !stage.targets.some(t => t.name === target)) {
    return `The condition ${type} was not recorded: ${stage.name} has no target ${target}.`;
  }
  const stageConditions = conditions.filter(
    existing => existing.stage === stage.name,
  );
  const exists = stageConditions.some(
    existing => existing.type === type && existing.target === target,
  );
  return exists || stageConditions.length < limit
    ? undefined
    : `The condition ${type} was not recorded: ${stage.name} has ${stageConditions.length} conditions, which is the limit.`;
}

function conditionOf(
  { ref, stage, freight }: ReportingWork,
  uses: string,
  { type, target, status, reason, message, url }: StepCondition,
): Omit<Condition, 'observedAt' | 'lastTransitionAt'> {
  return {
    type,
    stage,
    target,
    status,
    reason,
    message,
    source: `${ref.kind}:${uses}`,
    url,
    freight: freight[0],
  };
}

/** Records the condition, with a timeline entry if its status changed. */
function recordCondition(
  snapshot: EngineSnapshot,
  condition: Condition,
): EngineSnapshot {
  const { type, stage, target, status, freight, message, source } = condition;
  const at = condition.observedAt;
  const existing = findCondition(snapshot, condition);
  const from = existing && conditionAt(existing, Date.parse(at)).status;
  if (from === status) {
    return existing && existing.status === from && isSame(existing, condition)
      ? snapshot
      : withConditions(snapshot, [condition]);
  }
  return appendTimeline(withConditions(snapshot, [condition]), {
    at,
    kind: 'condition.reported',
    actor: ENGINE_ACTOR,
    stage,
    freight,
    message: `${type}${
      target ? ` of ${target}` : ''
    } in ${stage} is ${status}.${message ? ` ${message}` : ''}`,
    data: { type, target, from, source },
  });
}

/**
 * A waiting step repeats its condition on every poll; rewrite it at most this
 * often.
 */
const REFRESH_MS = 60_000;

function isSame(existing: Condition, condition: Condition): boolean {
  const age =
    Date.parse(condition.observedAt) - Date.parse(existing.observedAt);
  return (
    age < REFRESH_MS &&
    existing.reason === condition.reason &&
    existing.message === condition.message &&
    existing.url === condition.url &&
    existing.freight === condition.freight &&
    existing.source === condition.source
  );
}
