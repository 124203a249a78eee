import {
  Gate,
  WindowGate,
} from '@promotions/backstage-plugin-promotions-common';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { FleetScope, ScopedPipeline } from '../scope';

interface CachedDocument {
  declared: number;
  entity: Record<string, unknown>;
  /** Window gates of the document, including those of hidden stages. */
  windows: Array<{ stage: string; gate: WindowGate }>;
  /** Names of the stages that allow only manual promotion. */
  manualStages: string[];
}

/**
 * A pipeline with the entity data that rules match on, and its own window
 * gates.
 */
export type RuledPipeline = ScopedPipeline & CachedDocument;

const BATCH_SIZE = 250;

export function isWindow(gate: Gate): gate is WindowGate {
  return gate.kind === 'window';
}

/**
 * Caches rule data per pipeline. Documents are large, so they are only reloaded
 * when they change.
 */
export class RuledPipelines {
  readonly #cache = new Map<string, CachedDocument>();

  constructor(private readonly store: CalendarStore) {}

  /**
   * Yields pipelines in name order, in batches so that other work can run in
   * between.
   */
  async *within(scope: FleetScope): AsyncGenerator<RuledPipeline[]> {
    const remaining = await scope.all();
    while (remaining.length > 0) {
      const batch = remaining.splice(0, BATCH_SIZE);
      await this.#refresh(batch.map(({ id }) => id));
      yield batch.flatMap(pipeline => {
        const cache = this.#cache.get(pipeline.id);
        return cache ? [{ ...pipeline, ...cache }] : [];
      });
    }
  }

  async #refresh(ids: string[]): Promise<void> {
    const stale = (await this.store.versions(ids))
      .filter(({ id, declared }) => this.#cache.get(id)?.declared !== declared)
      .map(({ id }) => id);
    const read = stale.length > 0 ? await this.store.documents(stale) : [];
    for (const { id, declared, entity, pipeline } of read) {
      const windows = (pipeline?.stages ?? []).flatMap(({ name, gates }) =>
        gates.filter(isWindow).map(gate => ({ stage: name, gate })),
      );
      const manualStages = (pipeline?.stages ?? [])
        .filter(it => it.promotion.manual)
        .map(it => it.name);
      this.#cache.set(id, { declared, entity, windows, manualStages });
    }
  }
}
