import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { hash } from 'node:crypto';
import { DocumentReading } from '../database/Store';

/**
 * The fields that show whether the stored pipeline still matches the last read.
 */
type Stored = Pick<DocumentReading, 'id' | 'declared' | 'state'>;

/**
 * Tracks the entities whose documents this process has read. While the entity
 * and its stored pipelines are unchanged, a sync only needs to check the files
 * for changes.
 */
export class SyncedEntities {
  /** One hash per entity, to save memory with thousands of entities. */
  readonly #hashes = new Map<string, string>();

  add(entity: Entity, stored: Stored[]) {
    this.#hashes.set(stringifyEntityRef(entity), hashOf(entity, stored));
  }

  has(entity: Entity, stored: Stored[]): boolean {
    const hashes = this.#hashes.get(stringifyEntityRef(entity));
    return hashes !== undefined && hashes === hashOf(entity, stored);
  }

  delete(entityRef: string) {
    this.#hashes.delete(entityRef);
  }
}

function hashOf(entity: Entity, stored: Stored[]): string {
  const readings = stored
    .map(({ id, declared, state }) => `${id} ${declared} ${state}`)
    .sort();
  return hash('sha256', JSON.stringify([entity, readings]), 'base64');
}
