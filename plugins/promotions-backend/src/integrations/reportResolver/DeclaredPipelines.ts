import {
  Environment,
  IncomingDeployment,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { ReportedPlaces } from '../../planner/pass/deployments/impossible';
import {
  Environments,
  noEnvironments,
} from '../../outbound/environments/Environments';
import { Store } from '../../database/Store';

/** The parts of a pipeline needed to validate an event. */
export interface DeclaredPipeline {
  id: string;
  entityRef: string;
  /** Absent if the document has never been valid. */
  places?: ReportedPlaces;
  entity: Record<string, unknown>;
  /** The environment of each stage, by stage name. */
  environments: ReadonlyMap<string, Environment>;
}

interface CacheEntry extends Pick<
  DeclaredPipeline,
  'places' | 'entity' | 'environments'
> {
  declared: number;
  /** The environments at the time the entry was cached. */
  allEnvironments: Environments;
}

/**
 * Finds the pipelines that events refer to. Their documents are cached, and
 * revalidated by one query per batch, so that no event is validated against an
 * outdated document.
 */
export class DeclaredPipelines {
  readonly #cache = new Cache<CacheEntry>();

  constructor(
    private readonly store: Pick<Store, 'findDeclared' | 'readDeclared'>,
    private readonly environments = noEnvironments,
  ) {}

  /** Returns the matching pipelines for each event. */
  async find(
    events: Array<Pick<IncomingDeployment, 'entityRef' | 'pipeline'>>,
  ): Promise<DeclaredPipeline[][]> {
    const found = await this.store.findDeclared({
      ids: unique(events.map(e => (e.entityRef ? undefined : e.pipeline))),
      entityRefs: unique(events.map(e => e.entityRef)),
    });
    const contents = await this.#contents(found);
    return events.map(({ entityRef, pipeline }) =>
      found.flatMap(({ id, name, ...row }) => {
        const content = contents.get(id);
        const isMatch =
          entityRef === undefined
            ? id === pipeline
            : row.entityRef === entityRef &&
              (pipeline === undefined || pipeline === name || pipeline === id);
        return isMatch && content
          ? [{ ...content, id, entityRef: row.entityRef }]
          : [];
      }),
    );
  }

  async #contents(
    found: Awaited<ReturnType<Store['findDeclared']>>,
  ): Promise<Map<string, CacheEntry>> {
    const contents = new Map<string, CacheEntry>();
    const misses = new Map<string, string>();
    const allEnvironments = await this.environments();
    for (const { id, declared, entityRef } of found) {
      const cache = this.#cache.get(id);
      if (
        cache?.declared === declared &&
        cache.allEnvironments === allEnvironments
      ) {
        contents.set(id, cache);
      } else {
        misses.set(id, entityRef);
      }
    }
    const read =
      misses.size > 0 ? await this.store.readDeclared([...misses.keys()]) : [];
    for (const { id, declared, pipeline, entity } of read) {
      const content = {
        declared,
        entity,
        places: pipeline && places(pipeline),
        allEnvironments,
        environments: new Map(
          pipeline &&
            Array.from(
              allEnvironments.assign(pipeline, {
                id,
                entityRef: misses.get(id)!,
              }).memberships,
              ([stage, { environment }]) => [stage, environment],
            ),
        ),
      };
      contents.set(id, content);
      this.#cache.set(id, content, estimateBytes([entity, content.places]));
    }
    return contents;
  }
}

/** Keeps only stage and target names, to save memory. */
function places({ stages }: ReportedPlaces): ReportedPlaces {
  return {
    stages: stages.map(({ name, targets }) => ({
      name,
      targets: targets.map(target => ({ name: target.name })),
    })),
  };
}

function unique(names: Array<string | undefined>): string[] {
  return [...new Set(names)].filter(
    (name): name is string => name !== undefined,
  );
}
