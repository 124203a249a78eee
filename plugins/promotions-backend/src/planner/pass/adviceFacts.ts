import {
  hasOrigin,
  isSuperseding,
  promotionVariables,
  evaluateExpression,
  renderTemplate,
  templateExpressions,
  variablesOf,
  attempt,
  stageLinks,
  DryRun,
  StageFacts,
  PipelineSnapshot,
  describeExternal,
  takesPromotions,
  decideTogether,
  whyNotRetryable,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { findCanaryBlocker } from './canaries';
import { findRollbackDue } from './rollback/rollback';
import { rollbackOffer } from './rollback/wayBack';

interface Options {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref of the reader. Absent for a notification. */
  actor?: string;
}

/** Collects the facts that only advice needs, for the board and for notifications. */
export function collectAdviceFacts(
  options: Options,
): Pick<
  StageFacts,
  'rollback' | 'noWayBack' | 'rollbackDueAt' | 'links' | 'dryRun'
> {
  const { snapshot, stage } = options;
  return {
    ...(takesPromotions(stage) && rollbackOffer(options)),
    ...(stage.external && { noWayBack: { message: describeExternal(stage) } }),
    rollbackDueAt: findRollbackDue(snapshot, stage),
    links: stageLinks(snapshot, stage),
    dryRun: createDryRun(options),
  };
}

function createDryRun(options: Options): DryRun {
  const { snapshot, stage, now, actor } = options;
  const running = snapshot.promotions.find(
    it => it.stage === stage.name && it.phase === 'Running',
  );
  return {
    decide(ids) {
      const members = findFreight(snapshot, ids);
      return members.length > 0
        ? decideTogether({ ...options, members, requestedBy: actor })
        : undefined;
    },
    whyNotRetryable(id) {
      const failed = snapshot.promotions.find(it => it.id === id);
      return failed && whyNotRetryable(snapshot, failed);
    },
    wouldQueue: (freight, isRollback) =>
      running !== undefined &&
      !isSuperseding(
        snapshot,
        {
          ...running,
          freight,
          trigger: 'person',
          createdAt: new Date(now.getTime() + 1).toISOString(),
          rollback: isRollback ? { from: running.freight } : undefined,
        },
        running,
      ),
    findCanaryBlocker: freight => findCanaryBlocker(options, freight),
    findFailingExpression: (ids, error) =>
      attempt(() => findFailingExpression(options, ids, error)),
  };
}

/** Evaluates today's document with today's metadata, so that a fix of either counts. */
function findFailingExpression(
  { snapshot, stage }: Options,
  ids: string[],
  error: string,
) {
  const { pipelineId: id, entityRef, entity, pipeline, current } = snapshot;
  const others = current.filter(
    it => it.stage === stage.name && !hasOrigin(snapshot, ids, it.origin),
  );
  const freight = findFreight(snapshot, [
    ...ids,
    ...others.map(it => it.freight),
  ]);
  const facts = {
    pipeline: { id, name: pipeline.name, entityRef },
    entity,
    freight,
  };
  const base = promotionVariables(
    { plan: { stage }, steps: [], facts },
    stage.targets.at(0)?.name,
  );
  const vars = attempt(() => renderTemplate(stage.promotion.vars, base)) ?? {};
  const variables = { ...base, vars };
  const all = templateExpressions([
    stage.promotion,
    stage.verification,
    stage.promotionTasks,
  ]);
  return [...new Set(all.map(it => it.expression.trim()))].find(expression => {
    const names = [...variablesOf(expression)];
    let isCause = false;
    if (names.includes('freight') && names.every(name => name in variables)) {
      attempt(
        () => evaluateExpression(expression, variables),
        message => (isCause = error.includes(message.replace(/\.$/, ''))),
      );
    }
    return isCause;
  });
}

function findFreight({ freight }: PipelineSnapshot, ids: string[]) {
  return ids.flatMap(id => freight.find(it => it.id === id) ?? []);
}
