import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  Entity,
  RELATION_PART_OF,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { retryOnLostConnection } from '../lib/lostConnections';

/** Returns the refs of the systems or domains that the entity is part of. */
export function partOfRefs(
  { relations = [] }: Pick<Entity, 'relations'>,
  kind: 'system' | 'domain',
): string[] {
  return relations
    .filter(({ type }) => type === RELATION_PART_OF)
    .map(({ targetRef }) => targetRef.toLocaleLowerCase('en-US'))
    .filter(ref => ref.startsWith(`${kind}:`));
}

/** Looks up catalog relations on behalf of a caller. */
export class CallerRelations {
  constructor(
    private readonly catalog: Pick<
      CatalogService,
      'getEntities' | 'getEntitiesByRefs'
    >,
    private readonly getCredentials: () => Promise<BackstageCredentials>,
    /** Returns the refs of the caller and their groups. Empty for a service. */
    readonly ownership: () => Promise<string[]>,
  ) {}

  async systemsIn(domains: string[]): Promise<string[]> {
    const credentials = await this.getCredentials();
    const { items } = await retryOnLostConnection(() =>
      this.catalog.getEntities(
        {
          filter: {
            kind: 'System',
            [`relations.${RELATION_PART_OF}`]: domains,
          },
          fields: ['kind', 'metadata.name', 'metadata.namespace'],
        },
        { credentials },
      ),
    );
    return items.map(entity => stringifyEntityRef(entity));
  }

  async domainsOf(systems: string[]): Promise<string[]> {
    const credentials = await this.getCredentials();
    const { items } = await retryOnLostConnection(() =>
      this.catalog.getEntitiesByRefs(
        { entityRefs: systems, fields: ['kind', 'relations'] },
        { credentials },
      ),
    );
    return items.flatMap(system =>
      system ? partOfRefs(system, 'domain') : [],
    );
  }
}
