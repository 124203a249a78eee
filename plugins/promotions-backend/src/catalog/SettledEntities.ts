import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { hash } from 'node:crypto';
import { DocumentReading } from '../database/Store';

/** What of a reading tells whether the store still has what came of it. */
type Stored = Pick<DocumentReading, 'id' | 'declared' | 'state'>;

/**
 * Entities whose documents were all good when this process read them last. As
 * long as the catalog says the same of them, and the store has what came of it,
 * there is nothing to do but to ask whether their files have changed.
 */
export class SettledEntities {
  /** One short text for each, since there are thousands. */
  readonly #known = new Map<string, string>();

  settle(entity: Entity, stored: Stored[]) {
    this.#known.set(stringifyEntityRef(entity), markOf(entity, stored));
  }

  has(entity: Entity, stored: Stored[]): boolean {
    const known = this.#known.get(stringifyEntityRef(entity));
    return known !== undefined && known === markOf(entity, stored);
  }

  forget(entityRef: string) {
    this.#known.delete(entityRef);
  }
}

function markOf(entity: Entity, stored: Stored[]): string {
  const readings = stored
    .map(({ id, declared, state }) => `${id} ${declared} ${state}`)
    .sort();
  return hash('sha256', JSON.stringify([entity, readings]), 'base64');
}
