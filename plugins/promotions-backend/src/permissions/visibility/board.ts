import {
  Board,
  BoardStage,
  Decision,
  Finding,
  Freeze,
  matchesGlob,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  IsHidden,
  stagesOfGate,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { namedFreight } from '../../engine/queries/namedFreight';
import { narrowFreight } from './freight';

interface NarrowBoardOptions {
  sees: (stage: string) => boolean;
  isHidden: IsHidden;
  promotion: (promotion: Promotion) => Promotion;
  decision: (decision: Decision) => Decision;
}

/**
 * Returns the parts of a board that can contain decisions, to avoid traversing
 * the rest.
 */
export function boardDecisions({ stages }: Board) {
  return stages.map(
    ({ suggestion, rollback, asks, promotion, queue, lastPromotion }) => [
      suggestion,
      rollback,
      asks,
      [promotion, lastPromotion, ...queue].map(each => each?.decision),
    ],
  );
}

/** Removes hidden stages from a board. */
export function narrowBoard(board: Board, options: NarrowBoardOptions): Board {
  const stages = board.stages
    .filter(stage => options.sees(stage.name))
    .map(stage => narrowStage(stage, options));
  // Freight that only hidden stages reference would reveal their activity.
  const named =
    board.namedFreight &&
    namedFreight(stages, board.freight, board.namedFreight);
  const removed = board.inRemovedStages?.filter(it => options.sees(it.stage));
  return {
    ...board,
    stages,
    inRemovedStages: removed?.length ? removed : undefined,
    freight: board.freight.map(each => narrowFreight(each, options.sees)),
    ...(named && {
      namedFreight: named.map(each => narrowFreight(each, options.sees)),
    }),
  };
}

function narrowStage(
  stage: BoardStage,
  { sees, isHidden, promotion, decision }: NarrowBoardOptions,
): BoardStage {
  const queue = stage.queue.map(promotion);
  return {
    ...stage,
    findings: stage.findings?.map(it => narrowFinding(it, stage.queue, queue)),
    requests: stage.requests.map(request => ({
      ...request,
      sources: {
        ...request.sources,
        stages: request.sources.stages.filter(sees),
      },
    })),
    upstreams: stage.upstreams.filter(sees),
    // Hide gates that reference a hidden stage. They still appear as redacted
    // requirements.
    gates: stage.gates.filter(({ gate }) => !stagesOfGate(gate).some(isHidden)),
    freezes: stage.freezes.map(freeze => narrowFreeze(freeze, stage.name)),
    promotion: stage.promotion && promotion(stage.promotion),
    queue,
    lastPromotion: stage.lastPromotion && promotion(stage.lastPromotion),
    ...(stage.asks && { asks: stage.asks.map(decision) }),
    suggestion: stage.suggestion && decision(stage.suggestion),
    ...(stage.rollback && { rollback: decision(stage.rollback) }),
  };
}

/** The finding of a request quotes its requirements, which can name a hidden stage. */
function narrowFinding(
  finding: Finding,
  queue: Promotion[],
  narrowed: Promotion[],
): Finding {
  const index = queue.findIndex(({ id }) => id === finding.promotionId);
  if (index < 0 || queue[index] === narrowed[index]) {
    return finding;
  }
  const { message } = narrowed[index];
  const summary = withCause(finding.title.slice(0, -1), message);
  return { ...finding, cause: { message }, summary };
}

/**
 * Reduces a freeze's scope to one stage, because the full scope names unrelated
 * entities and stages.
 */
function narrowFreeze(freeze: Freeze, stage: string): Freeze {
  const { entities: _entities, selection: _selection, ...rest } = freeze;
  return {
    ...rest,
    stages: freeze.stages.filter(pattern => matchesGlob(pattern, stage)),
  };
}
