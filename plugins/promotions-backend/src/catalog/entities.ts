import { AuthService } from '@backstage/backend-plugin-api';
import {
  CATALOG_FILTER_EXISTS,
  EntityFilterQuery,
} from '@backstage/catalog-client';
import { Entity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { PIPELINE_REF_ANNOTATION } from '@promotions/backstage-plugin-promotions-common';
import { FROM_TEMPLATE } from '@promotions/backstage-plugin-promotions-common/internal';

/** Entities fetched by ref per catalog request. */
export const FETCH_BATCH_SIZE = 500;

/** The part of Backstage's catalog service that the plugin uses. */
export type CatalogReader = Pick<
  CatalogService,
  'getEntities' | 'getEntitiesByRefs' | 'getEntityByRef' | 'queryEntities'
>;

const PAGE_SIZE = 500;

/** The entity fields that are stored or needed to locate its documents. */
const FIELDS = ['apiVersion', 'kind', 'metadata', 'spec', 'relations'];

/**
 * Yields pages of the entities that declare a pipeline.
 *
 * @throws if the catalog is unavailable, in which case nothing must be archived
 */
export async function* declaringEntities(
  catalog: CatalogReader,
  auth: AuthService,
): AsyncGenerator<Entity[]> {
  const filter = {
    [`metadata.annotations.${PIPELINE_REF_ANNOTATION}`]: CATALOG_FILTER_EXISTS,
  };
  for await (const entities of entitiesOf(catalog, auth, filter)) {
    yield entities.filter(declaresPipelines);
  }
}

/** Yields pages of the entities that match a filter. */
export async function* entitiesOf(
  catalog: CatalogReader,
  auth: AuthService,
  filter: EntityFilterQuery,
): AsyncGenerator<Entity[]> {
  let cursor: string | undefined;
  do {
    const credentials = await auth.getOwnServiceCredentials();
    const page = await catalog.queryEntities(
      cursor === undefined
        ? { filter, fields: FIELDS, limit: PAGE_SIZE }
        : { cursor, fields: FIELDS, limit: PAGE_SIZE },
      { credentials },
    );
    yield page.items;
    cursor = page.pageInfo.nextCursor;
  } while (cursor !== undefined);
}

/** Returns undefined if the entity does not exist. */
export async function findEntity(
  catalog: CatalogReader,
  auth: AuthService,
  entityRef: string,
): Promise<Entity | undefined> {
  return catalog.getEntityByRef(entityRef, {
    credentials: await auth.getOwnServiceCredentials(),
  });
}

/**
 * Whether the entity has its own documents, as opposed to a template or none.
 */
export function declaresPipelines(entity: Entity): boolean {
  const ref = entity.metadata.annotations?.[PIPELINE_REF_ANNOTATION];
  return ref !== undefined && ref !== FROM_TEMPLATE;
}
