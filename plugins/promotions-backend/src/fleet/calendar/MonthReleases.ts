import {
  CalendarDay,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { Span } from '@promotions/backstage-plugin-promotions-common/internal';
import { waitsUntil } from '../../planner/pass/starts';
import { Environments } from '../../outbound/environments/Environments';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { toIso } from '../../database/sql/rows';
import { ScopedPipeline } from '../scope';

const MAX_PLANNED_PER_DAY = 100;

type Pipelines = Map<string, ScopedPipeline>;

/** Collects past deployments and planned promotions for each day of a month. */
export class MonthReleases {
  readonly #days: Omit<CalendarDay, 'planned'>[];

  constructor(
    private readonly store: CalendarStore,
    private readonly spans: Array<Span & { date: string }>,
    private readonly environments: Environments,
  ) {
    this.#days = spans.map(({ date, from, to }) => ({
      date,
      from: toIso(from),
      to: toIso(to),
      deployments: 0,
      failures: 0,
      plannedItems: [],
    }));
  }

  async add(batch: ScopedPipeline[]): Promise<void> {
    const pipelines = new Map(batch.map(pipeline => [pipeline.id, pipeline]));
    await this.#addPast(pipelines);
    await this.#addPlanned(pipelines);
  }

  result(): CalendarDay[] {
    return this.#days.map(({ plannedItems, ...day }) => ({
      ...day,
      planned: plannedItems.length,
      plannedItems: plannedItems
        .sort(
          (a, b) =>
            a.at.localeCompare(b.at) ||
            a.promotionId.localeCompare(b.promotionId),
        )
        .slice(0, MAX_PLANNED_PER_DAY),
    }));
  }

  async #addPast(pipelines: Pipelines): Promise<void> {
    const ids = [...pipelines.keys()];
    for (const count of await this.store.deployments(ids, this.spans)) {
      const recorded = this.environments.currentName(
        count.environment ?? undefined,
      );
      if (
        pipelines.get(count.pipelineId)?.environmentOf(count.stage, recorded)
      ) {
        this.#days[count.day].deployments += count.deployments;
        this.#days[count.day].failures += count.failures;
      }
    }
  }

  async #addPlanned(pipelines: Pipelines): Promise<void> {
    const ids = [...pipelines.keys()];
    for (const { promotion, freight } of await this.store.requests(ids)) {
      const { id, pipelineId, stage, environment, decision } = promotion;
      const pipeline = pipelines.get(pipelineId);
      const at = waitsUntil(decision);
      // A promotion never starts if its stage was removed or moved to another
      // environment.
      const canStart = pipeline?.stages.some(
        item =>
          item.name === stage &&
          item.environment === this.environments.currentName(environment),
      );
      if (pipeline && canStart && at) {
        const day = this.#days.find(({ from, to }) => from <= at && at < to);
        day?.plannedItems.push({
          promotionId: id,
          pipelineId,
          entityRef: pipeline.entityRef,
          stage,
          version: freightVersion(freight),
          at,
        });
      }
    }
  }
}
