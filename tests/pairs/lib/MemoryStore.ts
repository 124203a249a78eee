import {
  PipelineAccess,
  PipelineChanges,
  StoredSnapshot,
  WorkRef,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  compareFreight,
  Pipeline,
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { NewPromotion } from '@promotions/backstage-plugin-promotions-common/internal';

type Poll = { origin: string; error?: string };

/**
 * Stores one pipeline as the snapshot that its last write planned. That is ten
 * times as fast as SQLite, and a copy is free. A sample of the pairs runs on
 * both, and must give the same findings.
 */
export class MemoryStore {
  #changes: PipelineChanges = {};

  constructor(
    private snapshot: StoredSnapshot,
    private readonly work = new Map<string, Omit<NewPromotion, 'promotion'>>(),
  ) {}

  copy(): MemoryStore {
    return new MemoryStore(this.snapshot, new Map(this.work));
  }

  async applyChanges(_id: string, _revision: number, changes: PipelineChanges) {
    this.#changes = changes;
  }

  /** Completes `applyChanges`. Only this hook receives the whole snapshot. */
  written: PipelineAccess['written'] = (_, { snapshot }) => {
    const { appended, promotions, freight, revision } = snapshot;
    const { wakeAt = null, restsUntil } = this.#changes;
    appended?.promotions.forEach(it => this.work.set(it.promotion.id, it));
    const byId = [...promotions].sort((a, b) => (a.id < b.id ? -1 : 1));
    this.snapshot = {
      ...this.snapshot,
      ...snapshot,
      appended: undefined,
      revision: revision + 1,
      wakeAt,
      restsUntil,
      freight: [...freight].sort(compareFreight),
      promotions: [
        ...byId.filter(it => !it.finishedAt),
        ...byId.filter(it => it.finishedAt).reverse(),
      ],
    };
  };

  async readSnapshot(): Promise<StoredSnapshot> {
    const activeSteps = this.snapshot.promotions
      .filter(({ phase }) => phase === 'Running')
      .flatMap(({ id }) =>
        this.work
          .get(id)!
          .steps.filter(({ state }) => state === 'Running')
          .map(step => ({ ...step, work: { kind: 'promotion' as const, id } })),
      );
    return { ...this.snapshot, activeSteps };
  }

  /** Replaces the document or archives the pipeline, as the catalog does. */
  declare(pipeline: Pipeline, archivedAt?: string) {
    const { summary, conditions, waits } = this.snapshot;
    this.snapshot = {
      ...this.snapshot,
      pipeline,
      archivedAt,
      summary: { ...summary, state: archivedAt ? 'Archived' : 'Active' },
      conditions: conditions.filter(it =>
        pipeline.stages.some(({ name }) => name === it.stage),
      ),
      waits: archivedAt ? [] : waits,
    };
  }

  async savePolls(_key: unknown, [{ origin, error }]: Poll[], now: Date) {
    const [{ since = now.toISOString() } = {}] =
      this.snapshot.originNotes ?? [];
    const originNotes = error
      ? [{ origin, message: error, failed: true, since }]
      : [];
    this.snapshot = { ...this.snapshot, originNotes };
  }

  async readSubscriptionNotes(_id: string) {
    return (this.snapshot.originNotes ?? []).map(it => ({
      origin: it.origin,
      index: 0,
      error: it.message,
      failingSince: it.since,
    }));
  }

  async getPromotion(id: string) {
    const promotion = this.snapshot.promotions.find(it => it.id === id);
    return promotion && { ...this.work.get(id)!, promotion };
  }

  async claimWork({ kind, id }: WorkRef) {
    const { tasks, pipelineId } = this.snapshot;
    const task = tasks.find(it => it.id === id);
    return { kind, pipelineId, fence: 1, task };
  }

  async saveSteps({ id }: WorkRef, _fence: number, saved: StepRecord[]) {
    const work = this.work.get(id)!;
    const steps = work.steps.map(
      step => saved.find(({ index }) => index === step.index) ?? step,
    );
    this.work.set(id, { ...work, steps });
  }

  async getRun(id: string) {
    const { runs, pipelineId } = this.snapshot;
    return { run: runs.find(it => it.id === id), pipelineId };
  }

  async findRetry(id: string) {
    return this.snapshot.promotions.find(({ retryOf }) => retryOf === id);
  }

  async hasLaterPromotion({ id, finishedAt = '' }: Promotion) {
    return this.snapshot.promotions.some(
      it => it.id !== id && it.startedAt && it.startedAt >= finishedAt,
    );
  }

  readWorkFacts = async () => ({ freight: this.snapshot.freight });
  readPromotionOutcomes = async () => new Map();
  readSubscriptions = async () => [];
  takenFreightNames = async () => [];
  getFreight = async () => undefined;
}
