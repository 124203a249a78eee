import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  Condition,
  parseDuration,
  ReportConditionRequest,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionAt,
  REPORTED_CONDITIONS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  findCondition,
  withConditions,
} from '../../planner/pass/state/conditions';
import { appendTimeline } from '../../planner/pass/state/appended';
import { changePipeline } from '../changePipeline';
import { Actor } from '../callers';
import { assertActive, findFreight } from '../lookup';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/**
 * Default limit per stage. Every decision about the pipeline reads all
 * conditions.
 */
export const MAX_CONDITIONS = 200;

/**
 * Records a condition that an external system reports for a stage or one of its
 * targets.
 *
 * @returns the stored condition
 * @throws NotFoundError for an unknown stage
 * @throws InputError for an unknown target or freight, or a reserved type
 * @throws ConflictError if the stage has too many conditions, or the pipeline
 * is archived
 */
export async function reportCondition(
  access: PipelineAccess,
  pipelineId: string,
  stageName: string,
  type: string,
  request: ReportConditionRequest,
  actor: Actor,
): Promise<Condition> {
  if (REPORTED_CONDITIONS.includes(type)) {
    throw new InputError(
      `type: ${type} is reported by Promotions itself. Use another type.`,
    );
  }
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const stage = stageOf(snapshot, stageName, request.target);
      assertActive(snapshot);
      const freight =
        request.freight === undefined
          ? undefined
          : findFreight(snapshot, request.freight).id;
      const at = now.toISOString();
      const { target, status, message } = request;
      const condition: Condition = {
        type,
        stage: stage.name,
        target,
        status,
        reason: request.reason,
        message,
        source: `api:${actor.ref}`,
        url: request.url,
        freight,
        observedAt: at,
        lastTransitionAt: at,
        expiresAt: expiryOf(request.ttl, now),
      };
      const existing = findCondition(snapshot, condition);
      if (!existing) {
        assertBelowLimit(snapshot, stage, access.conditionsPerStage);
      }
      const from = existing && conditionAt(existing, now.getTime()).status;
      const after = withConditions(snapshot, [condition]);
      const about = target ? ` of ${target}` : '';
      return {
        // Add a timeline entry only if the status changed.
        next:
          from === status
            ? after
            : appendTimeline(after, {
                at,
                kind: 'condition.reported',
                actor: actor.ref,
                stage: stage.name,
                freight,
                message: `${type}${about} in ${stage.name} is ${status}.${
                  message ? ` ${message}` : ''
                }`,
                data: { type, target, from },
              }),
        result: findCondition(after, condition)!,
      };
    },
    { freight: request.freight === undefined ? [] : [request.freight] },
  );
}

/** @throws ConflictError */
function assertBelowLimit(
  { conditions }: EngineSnapshot,
  { name }: Stage,
  limit: number = MAX_CONDITIONS,
): void {
  const stageConditions = conditions.filter(({ stage }) => stage === name);
  if (stageConditions.length >= limit) {
    throw new ConflictError(
      `${name} has ${stageConditions.length} conditions, which is the limit. Reuse their types instead of reporting a new type each time.`,
    );
  }
}

/** @throws NotFoundError for the stage, InputError for the target */
function stageOf(
  snapshot: EngineSnapshot,
  name: string,
  target: string | undefined,
): Stage {
  const stage = snapshot.pipeline.stages.find(s => s.name === name);
  if (!stage) {
    throw new NotFoundError(`Stage ${name} not found.`);
  }
  const targets = stage.targets.map(t => t.name);
  if (target !== undefined && !targets.includes(target)) {
    throw new InputError(
      `target: unknown target ${target} in ${name}. Available targets: ${
        targets.join(', ') || 'none'
      }.`,
    );
  }
  return stage;
}

/** @throws InputError */
function expiryOf(ttl: string | undefined, now: Date): string | undefined {
  if (ttl === undefined) {
    return undefined;
  }
  let duration: number;
  try {
    duration = parseDuration(ttl);
  } catch {
    duration = 0;
  }
  if (!(duration > 0)) {
    throw new InputError(
      'ttl: must be a duration greater than zero, such as 10m.',
    );
  }
  return new Date(now.getTime() + duration).toISOString();
}
