import {
  Board,
  Condition,
  ConditionTransition,
  CreatePromotionRequest,
  CreatePromotionResponse,
  Decision,
  Freight,
  FreightWithStatus,
  Page,
  PipelineSummary,
  Promotion,
  PromotionDetails,
  PromotionRefusedError,
  PromotionsApi,
  ReportConditionRequest,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { needsOverride } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  makeCondition,
  makeDetails,
  makeFreight,
  makePromotion,
  withFindings,
} from './build';
import { FakeShipping } from './fake/FakeShipping';

const STEPS = [
  { id: 'repo', uses: 'git-clone' },
  { id: 'step-2', uses: 'yaml-update' },
  { id: 'commit', uses: 'git-commit' },
  { id: 'push', uses: 'git-push' },
];

function predictEffect(
  { verdict }: Decision,
  overriders?: string[],
): CreatePromotionResponse['effect'] {
  if (verdict === 'Eligible') {
    return { kind: 'start', message: 'The promotion starts now.' };
  }
  const waits = verdict === 'Waiting' || overriders;
  return { kind: waits ? 'wait' : 'refuse', message: 'It may not start.' };
}

const notSimulated = () =>
  Promise.reject(
    Object.assign(new Error('The fake does not simulate this request.'), {
      statusCode: 404,
    }),
  );

/** In-memory implementation of the API, for tests and the development app. */
export class FakePromotionsApi extends FakeShipping implements PromotionsApi {
  readonly promotions = new Map<string, PromotionDetails>();
  /** Promotions in addition to those on the boards, newest first. */
  released: Promotion[] = [];
  /** History of all conditions, newest first. */
  transitions: ConditionTransition[] = [];
  /** Timeline entries of all pipelines, newest first. */
  timeline: TimelineEntry[] = [];

  getPipelineIdentity: PromotionsApi['getPipelineIdentity'] = notSimulated;
  confirmPipeline: PromotionsApi['confirmPipeline'] = notSimulated;
  retractFreight: PromotionsApi['retractFreight'] = notSimulated;
  confirmRequest: PromotionsApi['confirmRequest'] = notSimulated;
  declineRequest: PromotionsApi['declineRequest'] = notSimulated;
  previewRetry: PromotionsApi['previewRetry'] = notSimulated;
  retryPromotion: PromotionsApi['retryPromotion'] = notSimulated;
  runCanaryAction: PromotionsApi['runCanaryAction'] = notSimulated;
  validateDocument: PromotionsApi['validateDocument'] = notSimulated;
  checkDocumentReadiness: PromotionsApi['checkDocumentReadiness'] =
    notSimulated;
  getStageReadiness: PromotionsApi['getStageReadiness'] = notSimulated;
  withdrawRequest: PromotionsApi['withdrawRequest'] = id =>
    this.abortPromotion(id);
  listOriginArtifacts: PromotionsApi['listOriginArtifacts'] = async () => ({
    items: [],
  });
  checkFreight: PromotionsApi['checkFreight'] = async () => ({ warnings: [] });
  getDocumentWarnings: PromotionsApi['getDocumentWarnings'] = async () => ({
    warnings: [],
  });

  async listPipelines(): Promise<Page<PipelineSummary>> {
    return { items: [...this.boards.values()].map(board => board.pipeline) };
  }

  async getPipeline(id: string): Promise<PipelineSummary> {
    return this.board(id).pipeline;
  }

  async getBoard(id: string): Promise<Board> {
    return withFindings({ ...this.board(id), at: new Date().toISOString() });
  }

  async refreshPipeline(id: string): Promise<PipelineSummary> {
    return this.board(id).pipeline;
  }

  async listFreight(): Promise<Page<FreightWithStatus>> {
    return { items: [] };
  }

  async createFreight(id: string): Promise<Freight> {
    const created = makeFreight('new-wren', '7.0.0', { age: 0 });
    const board = this.board(id);
    this.boards.set(id, { ...board, freight: [created, ...board.freight] });
    return created;
  }

  async updateFreight(id: string, freight: string): Promise<Freight> {
    return this.freight(id, freight);
  }

  async getDecisions(
    id: string,
    query: { stage?: string; freight?: string },
  ): Promise<{ at: string; items: Decision[] }> {
    const freight = this.freight(id, query.freight!);
    return {
      at: new Date().toISOString(),
      items: this.board(id)
        .stages.filter(({ name }) => !query.stage || query.stage === name)
        .map(stage => this.decision(id, stage.name, freight)),
    };
  }

  async createPromotion(
    id: string,
    request: CreatePromotionRequest,
    _options?: { idempotencyKey?: string },
  ): Promise<CreatePromotionResponse> {
    const freight = this.freight(id, request.freight);
    const decision = this.decisionWith(id, request);
    const stage = this.board(id).stages.find(it => it.name === request.stage);
    const isRecovery =
      request.rollback ||
      stage?.current.some(it => it.freight === freight.id) ||
      stage?.desired?.some(it => it.freight.includes(freight.id));
    const overriders =
      isRecovery && !request.override && needsOverride(decision)
        ? (stage?.contacts?.override ?? [])
        : undefined;
    if (request.dryRun) {
      const effect = predictEffect(decision, overriders);
      return { outcome: 'dryRun', decision, effect, overriders, steps: STEPS };
    }
    const waits =
      (decision.verdict === 'Waiting' && request.request) ||
      (overriders && request.requestOverride);
    if (decision.verdict !== 'Eligible' && !waits) {
      throw new PromotionRefusedError('It may not go.', decision);
    }
    const from = this.board(id)
      .stages.filter(({ name }) => name === request.stage)
      .flatMap(({ current }) => current.map(entry => entry.freight));
    const promotion = makePromotion(request.stage, freight.alias, {
      ...(request.rollback && { rollback: { from } }),
      pipelineId: id,
      reason: request.reason,
      ...(waits && { phase: 'Pending', startedAt: undefined }),
      ...(overriders && {
        request: { state: 'needsOverride', since: decision.at },
      }),
    });
    this.promotions.set(
      promotion.id,
      makeDetails({ ...promotion, freightDetails: [freight] }),
    );
    this.changeStage(id, request.stage, ({ queue }) =>
      waits ? { queue: [...queue, promotion] } : { promotion },
    );
    return {
      outcome: 'created',
      promotion,
      decision,
      overriders,
      steps: STEPS,
    };
  }

  async listPromotions(
    id: string,
    query?: { stage?: string; limit?: number; cursor?: string },
  ): Promise<Page<Promotion>> {
    const stages = this.board(id).stages;
    const all = [
      ...stages.flatMap(({ promotion, queue, lastPromotion }) =>
        [promotion, ...queue, lastPromotion].flatMap(item => item ?? []),
      ),
      ...this.released,
    ];
    return pageOf(
      all.filter(({ stage }) => !query?.stage || query.stage === stage),
      query,
    );
  }

  async getPromotion(promotionId: string): Promise<PromotionDetails> {
    const details =
      this.promotions.get(promotionId) ?? makeDetails({ id: promotionId });
    return { ...details, run: this.runs.get(details.run?.id ?? '') };
  }

  async abortPromotion(promotionId: string): Promise<Promotion> {
    const promotion = await this.getPromotion(promotionId);
    const aborted: PromotionDetails = { ...promotion, phase: 'Aborted' };
    this.promotions.set(promotionId, aborted);
    return aborted;
  }

  async reportCondition(
    id: string,
    stage: string,
    type: string,
    request: ReportConditionRequest,
  ): Promise<Condition> {
    const condition = makeCondition(stage, type, { status: request.status });
    this.changeStage(id, stage, ({ conditions }) => ({
      conditions: [...conditions.filter(c => c.type !== type), condition],
    }));
    return condition;
  }

  async listConditionTransitions(
    _id: string,
    _stage: string,
    _type: string,
    query?: { limit?: number },
  ): Promise<Page<ConditionTransition>> {
    const limit = query?.limit ?? 100;
    return {
      items: this.transitions.slice(0, limit),
      nextCursor: this.transitions.length > limit ? 'more' : undefined,
    };
  }

  async listTimeline(
    _id: string,
    query?: {
      stage?: string;
      freight?: string;
      limit?: number;
      cursor?: string;
    },
  ): Promise<Page<TimelineEntry>> {
    const { stage, freight } = query ?? {};
    const entries = this.timeline.filter(
      entry =>
        (!stage || entry.stage === stage) &&
        (!freight || entry.freight === freight),
    );
    return pageOf(entries, query);
  }
}

function pageOf<T>(
  items: T[],
  { limit = 100, cursor = '0' }: { limit?: number; cursor?: string } = {},
): Page<T> {
  const end = Number(cursor) + limit;
  return {
    items: items.slice(Number(cursor), end),
    nextCursor: end < items.length ? String(end) : undefined,
  };
}
