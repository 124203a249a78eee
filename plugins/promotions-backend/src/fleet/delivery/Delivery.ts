import { InputError } from '@backstage/errors';
import {
  DeliveryFilter,
  DeliveryMetrics,
  DeliveryQuery,
  Deployment,
  DeploymentQuery,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import {
  addTally,
  deliveryFigures,
  DeliveryRange,
  deliveryRange,
  emptyTally,
  periodsOf,
} from '../../planner/delivery/figures';
import { Caller } from '../../permissions/Caller';
import {
  DeploymentStore,
  ListedDeployment,
  Place,
  StageTally,
} from '../../database/delivery/DeploymentStore';
import { toPage } from '../../database/sql/paging';
import { inBatches, toIso } from '../../database/sql/rows';
import { Fleet, ScopedPipeline } from '../scope';
import { compareShared, DistinctTally } from './DistinctTally';

/**
 * Multiple of the page size that is fetched, because some rows may be hidden
 * from the caller.
 */
const OVERFETCH_FACTOR = 5;

/** Returns undefined if the stage is hidden or the environment is filtered out. */
type EnvironmentOf = (
  pipeline: ScopedPipeline | undefined,
  place: Place,
) => string | undefined;

/**
 * Lists the deployments that a caller may see and computes delivery metrics.
 */
export class Delivery {
  readonly #store: DeploymentStore;

  constructor(
    private readonly fleet: Fleet,
    private readonly now: () => Date = () => new Date(),
  ) {
    this.#store = new DeploymentStore(fleet.database);
  }

  async metrics(
    caller: Caller,
    query: DeliveryQuery,
  ): Promise<DeliveryMetrics> {
    const { groupBy = 'environment', pipelineId } = query;
    const range = this.#rangeOf(query);
    const periods = periodsOf(range);
    const periodMs = periods[0].to - periods[0].from;
    const { scope, environments, environmentOf } = await this.#select(
      caller,
      query,
    );
    const pipelines = pipelineId
      ? await scope.visible([pipelineId])
      : byId(await scope.all());

    const total = new DistinctTally();
    const byPeriod = periods.map(emptyTally);
    const byGroup = new Map<string | undefined, DistinctTally>();
    const add = (tally: StageTally) => {
      const pipeline = pipelines.get(tally.pipelineId);
      const environment = environmentOf(pipeline, tally);
      if (!pipeline || environment === undefined) {
        return;
      }
      if (total.add(tally)) {
        addTally(byPeriod[tally.period], tally);
      }
      const { owners: owner, systems: system } = pipeline;
      const keys = { environment: [environment], owner, system }[groupBy];
      for (const key of keys.length > 0 ? keys : [undefined]) {
        const group = byGroup.get(key) ?? new DistinctTally();
        byGroup.set(key, group);
        group.add(tally);
      }
    };
    const shared: StageTally[] = [];
    // Use small batches, because SQLite queries block the event loop.
    for (const ids of inBatches([...pipelines.keys()])) {
      const tallies = await this.#store.tally(
        { ...query, range, environments },
        ids,
        periodMs,
      );
      tallies.forEach(it => (it.shared ? shared.push(it) : add(it)));
    }
    shared.sort(compareShared).forEach(add);

    const now = this.now();
    return {
      ...toIsoRange(range),
      total: deliveryFigures(total.sum, range, now),
      periods: periods.map((period, n) => ({
        ...toIsoRange(period),
        ...deliveryFigures(byPeriod[n], period, now),
      })),
      groups: [...byGroup]
        .map(([key, { sum }]) => ({ key, ...deliveryFigures(sum, range, now) }))
        .sort(
          (a, b) =>
            b.deployments - a.deployments ||
            (a.key ?? '').localeCompare(b.key ?? ''),
        ),
    };
  }

  async list(
    caller: Caller,
    query: DeploymentQuery,
  ): Promise<Page<Deployment>> {
    const { limit = 50 } = query;
    const range = this.#rangeOf(query);
    const { scope, environments, environmentOf } = await this.#select(
      caller,
      query,
    );
    const criteria = { ...query, range, environments };
    const first = await this.#store.list(
      criteria,
      scope,
      limit * OVERFETCH_FACTOR,
    );
    const ids = new Set(first.map(({ pipelineId }) => pipelineId));
    let rows = visibleRows(first, await scope.visible([...ids]), environmentOf);
    if (rows.length <= limit && first.length === limit * OVERFETCH_FACTOR) {
      // Most rows are hidden or filtered out. Query the visible stages directly
      // instead of paging through them.
      const all = byId(await scope.all());
      const visible = (await this.#store.places([...all.keys()])).filter(
        place => all.get(place.pipelineId)?.environmentOf(place.stage),
      );
      const selected = visible.filter(place =>
        environmentOf(all.get(place.pipelineId), place),
      );
      rows = visibleRows(
        await this.#store.list(criteria, { visible, selected }, limit + 1),
        all,
        environmentOf,
      );
    }
    return toPage({
      rows,
      limit,
      key: row => row.key,
      items: page => page.map(row => row.deployment),
    });
  }

  /**
   * The environment filter applies to each deployment instead of the scope,
   * because its stage may have been renamed, moved or removed since.
   */
  async #select(caller: Caller, { environment, ...filter }: DeliveryFilter) {
    const known = await this.fleet.environments.current();
    const environments =
      environment && [...known.withAliases(environment)].flatMap(n => n ?? []);
    const environmentOf: EnvironmentOf = (pipeline, place) => {
      const name = pipeline?.environmentOf(
        place.stage,
        known.currentName(place.environment),
      );
      return name && (environments?.includes(name) ?? true) ? name : undefined;
    };
    const scope = await this.fleet.scope(caller, filter);
    return { scope, environments, environmentOf };
  }

  #rangeOf(filter: DeliveryFilter): DeliveryRange {
    const range = deliveryRange(filter, this.now());
    if ('problem' in range) {
      throw new InputError(range.problem);
    }
    return range;
  }
}

function visibleRows(
  rows: ListedDeployment[],
  pipelines: ReadonlyMap<string, ScopedPipeline>,
  environmentOf: EnvironmentOf,
) {
  return rows.flatMap(
    ({ key, origin, reached, latest, failedAt, ...fields }) => {
      const pipeline = pipelines.get(fields.pipelineId);
      const environment = environmentOf(pipeline, fields);
      return pipeline && environment !== undefined
        ? {
            key,
            deployment: {
              ...fields,
              entityRef: pipeline.entityRef,
              environment,
            },
          }
        : [];
    },
  );
}

function byId(pipelines: ScopedPipeline[]) {
  return new Map(pipelines.map(pipeline => [pipeline.id, pipeline]));
}

function toIsoRange({ from, to }: DeliveryRange) {
  return { from: toIso(from), to: toIso(to) };
}
