import { ServiceUnavailableError } from '@backstage/errors';
import { Gate } from '@promotions/backstage-plugin-promotions-common';
import {
  DependencyState,
  entityName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { listDependencies } from '../../database/pipelines/dependencies';
import { StoredSnapshot } from '../../database/Store';

/** Finds the entities that are not in the catalog. */
export interface EntityLookup {
  /**
   * Uses the catalog's last answer while it is unavailable.
   *
   * @throws ServiceUnavailableError if there is none, as after a restart
   */
  findUnknown(entityRefs: string[]): Promise<string[]>;
}

/**
 * Adds the related components that the catalog does not have to the stored
 * dependencies. Other kinds of entity, such as a database, often stay
 * unregistered on purpose.
 */
export async function withAbsentDependencies(
  catalog: EntityLookup,
  { entity, dependencies }: Pick<StoredSnapshot, 'entity' | 'dependencies'>,
  gates: Gate[],
): Promise<DependencyState[]> {
  const unconfirmed = listDependencies(
    entity,
    gates.filter(gate => gate.kind === 'dependency'),
  ).filter(
    ({ entityRef }) =>
      entityRef.startsWith('component:') &&
      !dependencies.some(it => it.entityRef === entityRef && !it.missing),
  );
  if (unconfirmed.length === 0) {
    return dependencies;
  }
  const refs = [...new Set(unconfirmed.map(({ entityRef }) => entityRef))];
  const unknown = await catalog.findUnknown(refs).catch(error => {
    if (error instanceof ServiceUnavailableError) {
      return undefined;
    }
    throw error;
  });
  const absent = unknown ?? refs;
  return [
    ...dependencies.filter(({ entityRef }) => !absent.includes(entityRef)),
    ...unconfirmed
      .filter(({ entityRef }) => absent.includes(entityRef))
      .map(item => ({
        ...item,
        pipelineId: '',
        pipelineName: entityName(item.entityRef).split('/').at(-1)!,
        running: false,
        inCatalog: unknown ? ('no' as const) : ('unknown' as const),
      })),
  ];
}
