import {
  ArchivedRecord,
  Board,
  CreatePromotionResponse,
  Decision,
  FreightWithStatus,
  InboxItem,
  PipelineSummary,
  Promotion,
  PromotionDetails,
  PromotionRefusedError,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hideStages,
  IsHidden,
  mayNotEnter,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { waitingFor } from '../../planner/pass/requests';
import { StageView } from '../StageView';
import { narrowBoard } from './board';
import { mapDecisions } from './decisions';
import { narrowFreight } from './freight';
import { narrowSummary } from './summary';

/**
 * Redacts responses for a caller who may not see all stages of a pipeline, or
 * all stages that its decisions reference in other pipelines.
 *
 * Data about hidden stages is removed, and generated messages are rebuilt from
 * the rest. Text written by users and steps is never changed.
 */
export class Narrowing {
  constructor(
    private readonly view: StageView,
    /** Undefined if nothing is hidden. */
    private readonly isHidden: IsHidden | undefined,
  ) {}

  summary(pipeline: PipelineSummary): PipelineSummary {
    return this.view.everything ? pipeline : narrowSummary(pipeline);
  }

  board(board: Board): Board {
    return {
      ...narrowBoard(board, {
        sees: stage => this.view.sees(stage),
        isHidden: this.isHidden ?? (() => false),
        promotion: promotion => this.promotion(promotion),
        decision: decision => this.decision(decision),
      }),
      pipeline: this.summary(board.pipeline),
    };
  }

  freight<F extends FreightWithStatus>(freight: F): F {
    return narrowFreight(freight, stage => this.view.sees(stage));
  }

  decision(decision: Decision): Decision {
    return this.isHidden ? hideStages(decision, this.isHidden) : decision;
  }

  promotion<P extends Promotion>(promotion: P): P {
    const decision = this.decision(promotion.decision);
    if (decision === promotion.decision) {
      return promotion;
    }
    const message = waitingFor(decision);
    const { outcome } = promotion;
    return promotion.phase === 'Pending' && quotesDecision(promotion.request)
      ? {
          ...promotion,
          decision,
          message,
          ...(outcome && { outcome: { ...outcome, message } }),
        }
      : { ...promotion, decision };
  }

  details<P extends Omit<PromotionDetails, 'permissions'>>(details: P): P {
    const { asks } = details;
    return {
      ...this.promotion(details),
      ...(asks && { asks: asks.map(each => this.decision(each)) }),
    };
  }

  /** Narrows an archived record of any kind. */
  archived(archived: ArchivedRecord): ArchivedRecord {
    return { ...archived, record: this.#narrowDecisionsIn(archived.record) };
  }

  response(response: CreatePromotionResponse): CreatePromotionResponse {
    const { promotion } = response;
    const stops = response.effect?.stops?.filter(it =>
      this.view.sees(it.stage),
    );
    const effect = response.effect && {
      ...response.effect,
      ...(stops && { stops }),
    };
    const decision = this.decision(response.decision);
    // The message quotes requirements, which can name a hidden stage.
    const isQuoted =
      decision !== response.decision &&
      decision.verdict !== 'Eligible' &&
      quotesDecision(effect);
    return {
      ...response,
      ...(promotion && { promotion: this.promotion(promotion) }),
      ...(effect && {
        effect: isQuoted
          ? { ...effect, message: waitingFor(decision) }
          : effect,
      }),
      decision,
    };
  }

  refusal(error: PromotionRefusedError): PromotionRefusedError {
    const decision = this.decision(error.decision);
    return decision === error.decision
      ? error
      : new PromotionRefusedError(mayNotEnter('It', decision), decision);
  }

  entry(entry: TimelineEntry): TimelineEntry {
    const { data } = entry;
    return data ? { ...entry, data: this.#narrowDecisionsIn(data) } : entry;
  }

  inboxItem(item: InboxItem): InboxItem {
    return {
      ...item,
      ...(item.promotion && { promotion: this.promotion(item.promotion) }),
      decision: this.decision(item.decision),
    };
  }

  #narrowDecisionsIn<T>(value: T): T {
    return this.isHidden
      ? mapDecisions(value, decision => this.decision(decision))
      : value;
  }
}

/** Whether the message of a request in this state is derived from its decision. */
function quotesDecision({
  state,
  awaitsTurn,
}: { state?: string; awaitsTurn?: boolean } = {}): boolean {
  return !awaitsTurn && state !== 'declined' && state !== 'outdated';
}
