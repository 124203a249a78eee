import {
  Calendar,
  CalendarQuery,
} from '@promotions/backstage-plugin-promotions-common';
import {
  dateIn,
  daysOfMonth,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../../permissions/Caller';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { Fleet } from '../scope';
import { currentRules } from './currentRules';
import { MonthReleases } from './MonthReleases';
import { MonthRules } from './MonthRules';
import { RuledPipelines } from './RuledPipelines';
import { PipelineAccess } from '../../engine/PipelineAccess';

/**
 * Release calendar: freezes, windows, and past and planned deployments that the
 * caller may see.
 */
export class FleetCalendar {
  readonly #store: CalendarStore;
  readonly #pipelines: RuledPipelines;

  constructor(
    private readonly fleet: Fleet,
    private readonly access: Pick<PipelineAccess, 'configured' | 'now'>,
  ) {
    this.#store = new CalendarStore(fleet.database);
    this.#pipelines = new RuledPipelines(this.#store);
  }

  /** @throws InputError */
  async month(caller: Caller, query: CalendarQuery): Promise<Calendar> {
    const { now } = this.access;
    const { timeZone = 'UTC', month, ...filter } = query;
    const today = dateIn(timeZone, now().getTime());
    const days = daysOfMonth(month ?? today.slice(0, 7), timeZone);
    const range = { from: days[0].from, to: days[days.length - 1].to };
    const scope = await this.fleet.scope(caller, filter);
    const environments = await this.fleet.environments.current();
    const rules = new MonthRules(
      await currentRules(this.#store, this.access, environments, range.from),
      range,
    );
    const releases = new MonthReleases(this.#store, days, environments);
    for await (const batch of this.#pipelines.within(scope)) {
      batch.forEach(pipeline => rules.add(pipeline));
      await releases.add(batch);
    }
    return { timeZone, days: releases.result(), ...(await rules.result()) };
  }
}
