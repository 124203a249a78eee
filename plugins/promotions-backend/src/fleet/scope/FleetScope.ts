import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../../permissions/Caller';
import { FleetStore, Restriction } from '../../database/fleet/FleetStore';
import {
  FleetOrder,
  FleetPipeline,
  FleetStage,
} from '../../database/fleet/types';
import { SortKey } from '../../database/sql/paging';

/**
 * A pipeline whose `stages` are those that the caller may see and the filter
 * selects.
 */
export interface ScopedPipeline extends FleetPipeline {
  /**
   * All stages that the caller may see, regardless of the environment filter.
   */
  visibleStages: FleetStage[];
  /**
   * Returns the environment of a stage, including a removed stage. Undefined if
   * the stage is hidden or filtered out.
   *
   * @param recorded - the stage's environment at the time of a past event
   */
  environmentOf(stage: string, recorded?: string): string | undefined;
}

/** Number of pipelines per database query and catalog request. */
const BATCH_SIZE = 1_000;

/**
 * The filtered part of the fleet that a caller may see. Scoped to one request.
 */
export class FleetScope {
  constructor(
    private readonly store: FleetStore,
    private readonly caller: Caller,
    /**
     * Applies only the filter, not permissions. Pass results through
     * {@link visible}.
     */
    readonly restrict: Restriction,
    private readonly environments: string[] | undefined,
    /** Set when the stored rows may be stale. */
    private readonly rebuild?: (ids: string[]) => Promise<FleetPipeline[]>,
  ) {}

  /**
   * Returns the pipelines that match the filter and that the caller may see. Do
   * not call inside a transaction.
   */
  async visible(ids: Iterable<string>): Promise<Map<string, ScopedPipeline>> {
    const remaining = [...new Set(ids)];
    const found = new Map<string, ScopedPipeline>();
    while (remaining.length > 0) {
      const read = await this.store.read(
        remaining.splice(0, BATCH_SIZE),
        this.restrict,
      );
      (await this.#narrow(read)).forEach((item, id) => found.set(id, item));
    }
    return found;
  }

  /** Returns all visible pipelines in name order. */
  async all(): Promise<ScopedPipeline[]> {
    const all: ScopedPipeline[] = [];
    for await (const { pipeline } of this.walk({})) {
      all.push(pipeline);
    }
    return all;
  }

  /**
   * Iterates over visible pipelines. `expected` is a hint for the size of the
   * first batch.
   */
  async *walk(query: {
    order?: FleetOrder;
    name?: string;
    after?: SortKey;
    expected?: number;
  }): AsyncGenerator<{ pipeline: ScopedPipeline; key: SortKey }> {
    const { order = 'name', name } = query;
    const { restrict } = this;
    let { after, expected: limit = BATCH_SIZE } = query;
    for (;;) {
      const rows = await this.store.list({
        restrict,
        order,
        name,
        after,
        limit,
      });
      const seen = await this.#narrow(rows.map(row => row.pipeline));
      for (const row of rows) {
        const pipeline = seen.get(row.pipeline.id);
        if (pipeline) {
          yield { pipeline, key: row.key };
        }
      }
      if (rows.length < limit) {
        return;
      }
      after = rows[limit - 1].key;
      limit = Math.min(limit * 4, BATCH_SIZE);
    }
  }

  /**
   * Rebuilds stale rows where needed, so that outdated environments and labels
   * never decide visibility.
   */
  async #readable(pipelines: FleetPipeline[]): Promise<FleetPipeline[]> {
    const { caller, rebuild } = this;
    const readable = await caller.readable(pipelines);
    if (!rebuild) {
      return readable;
    }
    const fullyVisible: FleetPipeline[] = [];
    const partlyVisible: FleetPipeline[] = [];
    for (const pipeline of readable) {
      ((await caller.seesEverything(pipeline))
        ? fullyVisible
        : partlyVisible
      ).push(pipeline);
    }
    return partlyVisible.length > 0
      ? [...fullyVisible, ...(await rebuild(partlyVisible.map(({ id }) => id)))]
      : fullyVisible;
  }

  async #narrow(pipelines: FleetPipeline[]) {
    const { caller, environments } = this;
    const found = new Map<string, ScopedPipeline>();
    for (const pipeline of await this.#readable(pipelines)) {
      const view = await caller.stageView(pipeline, pipeline.stages);
      const environmentOf = (name: string, recorded?: string) => {
        const environment =
          recorded ??
          fleetEnvironment(
            pipeline.stages.find(stage => stage.name === name) ?? { name },
          );
        const isSelected = environments?.includes(environment) ?? true;
        return isSelected && view.sees(name) ? environment : undefined;
      };
      const visibleStages = pipeline.stages.filter(({ name }) =>
        view.sees(name),
      );
      const stages = visibleStages.filter(({ name }) => environmentOf(name));
      if (!environments || stages.length > 0) {
        found.set(pipeline.id, {
          ...pipeline,
          stages,
          visibleStages,
          environmentOf,
        });
      }
    }
    return found;
  }
}
