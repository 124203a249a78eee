import {
  Environment,
  IncomingDeployment,
} from '@promotions/backstage-plugin-promotions-common';
import { ReportedPlaces } from '@promotions/backstage-plugin-promotions-common/engine';
import { LRUCache } from 'lru-cache';
import {
  Environments,
  noEnvironments,
} from '../../outbound/environments/Environments';
import { Store } from '../../database/Store';

/** A pipeline as far as it matters for whether an event about it is taken in. */
export interface KnownPipeline {
  id: string;
  entityRef: string;
  /** Absent when no document was good yet. */
  places?: ReportedPlaces;
  entity: Record<string, unknown>;
  /** By stage: the environment that it belongs to. */
  environments: ReadonlyMap<string, Environment>;
}

interface Remembered
  extends Pick<KnownPipeline, 'places' | 'entity' | 'environments'> {
  declared: number;
  /** Those that there were when it was read. */
  among: Environments;
}

/** Of a few kilobytes each. */
const MOST_REMEMBERED = 2000;

/**
 * Finds the pipelines that events are about. What is declared is read once and
 * kept; that it is still so is asked each time, for all events of a batch by
 * one query, so that no event is judged by a document that was not in force
 * any more when it was looked at.
 */
export class DeclaredPipelines {
  readonly #remembered = new LRUCache<string, Remembered>({
    max: MOST_REMEMBERED,
  });

  constructor(
    private readonly store: Pick<Store, 'findDeclared' | 'readDeclared'>,
    private readonly environments = noEnvironments,
  ) {}

  /** For each event all that it may mean. */
  async find(
    events: Array<Pick<IncomingDeployment, 'entityRef' | 'pipeline'>>,
  ): Promise<KnownPipeline[][]> {
    const found = await this.store.findDeclared({
      ids: unique(events.map(e => (e.entityRef ? undefined : e.pipeline))),
      entityRefs: unique(events.map(e => e.entityRef)),
    });
    const contents = await this.#contents(found);
    return events.map(({ entityRef, pipeline }) =>
      found.flatMap(({ id, name, ...row }) => {
        const content = contents.get(id);
        const isMeant =
          entityRef === undefined
            ? id === pipeline
            : row.entityRef === entityRef &&
              (pipeline === undefined || pipeline === name || pipeline === id);
        return isMeant && content
          ? [{ ...content, id, entityRef: row.entityRef }]
          : [];
      }),
    );
  }

  async #contents(
    found: Awaited<ReturnType<Store['findDeclared']>>,
  ): Promise<Map<string, Remembered>> {
    const contents = new Map<string, Remembered>();
    const unknown = new Map<string, string>();
    const among = await this.environments();
    for (const { id, declared, entityRef } of found) {
      const remembered = this.#remembered.get(id);
      if (remembered?.declared === declared && remembered.among === among) {
        contents.set(id, remembered);
      } else {
        unknown.set(id, entityRef);
      }
    }
    const read =
      unknown.size > 0
        ? await this.store.readDeclared([...unknown.keys()])
        : [];
    for (const { id, declared, pipeline, entity } of read) {
      const content = {
        declared,
        entity,
        places: pipeline && places(pipeline),
        among,
        environments: new Map(
          pipeline &&
            Array.from(
              among.assign(pipeline, { id, entityRef: unknown.get(id)! })
                .memberships,
              ([stage, { environment }]) => [stage, environment],
            ),
        ),
      };
      contents.set(id, content);
      this.#remembered.set(id, content);
    }
    return contents;
  }
}

/** Without all else, which is much. */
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
