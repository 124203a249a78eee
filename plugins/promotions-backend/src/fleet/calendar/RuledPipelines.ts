import {
  Gate,
  WindowGate,
} from '@promotions/backstage-plugin-promotions-common';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { FleetScope, ScopedPipeline } from '../scope';

interface Declared {
  declared: number;
  entity: Record<string, unknown>;
  /** Of the document, hidden stages included. */
  windows: Array<{ stage: string; gate: WindowGate }>;
}

/** A pipeline with what rules select it by, and with its own windows. */
export type RuledPipeline = ScopedPipeline & Declared;

const BATCH = 250;

export function isWindow(gate: Gate): gate is WindowGate {
  return gate.kind === 'window';
}

/** Documents are large, so each is only read again when it has changed. */
export class RuledPipelines {
  readonly #known = new Map<string, Declared>();

  constructor(private readonly store: CalendarStore) {}

  /** By name, in batches between which others get their turn. */
  async *within(scope: FleetScope): AsyncGenerator<RuledPipeline[]> {
    const left = await scope.all();
    while (left.length > 0) {
      const batch = left.splice(0, BATCH);
      await this.#refresh(batch.map(({ id }) => id));
      yield batch.flatMap(pipeline => {
        const known = this.#known.get(pipeline.id);
        return known ? [{ ...pipeline, ...known }] : [];
      });
    }
  }

  async #refresh(ids: string[]): Promise<void> {
    const stale = (await this.store.versions(ids))
      .filter(({ id, declared }) => this.#known.get(id)?.declared !== declared)
      .map(({ id }) => id);
    const read = stale.length > 0 ? await this.store.documents(stale) : [];
    for (const { id, declared, entity, pipeline } of read) {
      const windows = (pipeline?.stages ?? []).flatMap(({ name, gates }) =>
        gates.filter(isWindow).map(gate => ({ stage: name, gate })),
      );
      this.#known.set(id, { declared, entity, windows });
    }
  }
}
