import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';

export function component(name: string, owner?: string): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name, namespace: 'default' },
    spec: { type: 'service', owner },
    relations: owner ? [{ type: 'ownedBy', targetRef: owner }] : [],
  };
}

/** The user who makes a service call, or undefined for another principal. */
export function callerOf(options: unknown): string | undefined {
  const { credentials } = options as { credentials: BackstageCredentials };
  return (credentials.principal as { userEntityRef?: string }).userEntityRef;
}

/**
 * A view of the catalog that hides entities from users.
 *
 * @param hidden - maps a user to the entity that the user cannot see
 */
export function withHiddenEntities(
  catalog: ReturnType<typeof catalogServiceMock>,
  hidden: () => Map<string, string>,
): CatalogService {
  const isHidden = (ref: string, options: unknown) => {
    const user = callerOf(options);
    return user !== undefined && hidden().get(user) === ref;
  };
  return catalogServiceMock.mock({
    getEntityByRef: (ref, options) => catalog.getEntityByRef(ref, options),
    getEntities: async (query, options) => {
      const { items } = await catalog.getEntities(query);
      return {
        items: items.filter(
          item => !isHidden(stringifyEntityRef(item), options),
        ),
      };
    },
    getEntitiesByRefs: async (query, options) => {
      const { items } = await catalog.getEntitiesByRefs(query);
      return {
        items: items.map((item, index) =>
          isHidden(query.entityRefs[index], options) ? undefined : item,
        ),
      };
    },
  });
}
