import {
  Calendar,
  CalendarQuery,
  FreezePreview,
  FreezeScope,
  FreezeScopeRequest,
  RuleReach,
} from '@promotions/backstage-plugin-promotions-common';
import {
  dateIn,
  daysOfMonth,
  matchingStages,
  RuledStage,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  parseFreezeScope,
  parsePolicyScope,
} from '../../engine/administration/schemas';
import { PipelineAccess } from '../../engine/changePipeline';
import { orThrow } from '../../engine/administration/declarations';
import { ruleWithCurrentNames } from '../../outbound/environments/currentNames';
import { Caller } from '../../permissions/Caller';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { Fleet } from '../scope';
import { environmentStageNames } from '../scope/environmentStageNames';
import { MonthReleases } from './MonthReleases';
import { MonthRules } from './MonthRules';
import { Reach } from './Reach';
import { RuledPipelines } from './RuledPipelines';

const MAX_PREVIEW_PIPELINES = 100;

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
    const { configured, now } = this.access;
    const { timeZone = 'UTC', month, ...filter } = query;
    const today = dateIn(timeZone, now().getTime());
    const days = daysOfMonth(month ?? today.slice(0, 7), timeZone);
    const range = { from: days[0].from, to: days[days.length - 1].to };
    const scope = await this.fleet.scope(caller, filter);
    const stored = await this.#store.rules(range.from);
    const environments = await this.fleet.environments.current();
    const rules = new MonthRules(
      {
        policies: [...configured.policies, ...stored.policies].map(policy =>
          ruleWithCurrentNames(environments, policy),
        ),
        freezes: [...configured.freezes, ...stored.freezes].map(freeze =>
          ruleWithCurrentNames(environments, freeze),
        ),
      },
      range,
    );
    const releases = new MonthReleases(this.#store, days, environments);
    for await (const batch of this.#pipelines.within(scope)) {
      batch.forEach(pipeline => rules.add(pipeline));
      await releases.add(batch);
    }
    return { timeZone, days: releases.result(), ...(await rules.result()) };
  }

  /** @throws InputError if the scope is not valid for a freeze */
  async previewFreeze(
    caller: Caller,
    request: FreezeScopeRequest,
  ): Promise<FreezePreview> {
    return this.#preview(caller, orThrow(parseFreezeScope(request)));
  }

  /** @throws InputError if the scope is not valid for a policy */
  async previewPolicy(
    caller: Caller,
    request: Omit<FreezeScopeRequest, 'selection'>,
  ): Promise<RuleReach> {
    const scope = orThrow(parsePolicyScope(request));
    const {
      missed: _missed,
      skipped: _skipped,
      ...reach
    } = await this.#preview(caller, scope);
    return reach;
  }

  async #preview(caller: Caller, parsed: FreezeScope): Promise<FreezePreview> {
    const rule = ruleWithCurrentNames(
      await this.fleet.environments.current(),
      parsed,
    );
    const { entityRefs, owners } = rule.selection ?? {};
    const environments = rule.environments ?? rule.selection?.environments;
    const anywhere = {
      ...rule,
      environments: undefined,
      selection: { entityRefs, owners },
    };
    // The filter is only an optimization. It cannot express "these entities or
    // those owners", and the stage names of an environment need all pipelines.
    const filter =
      environments || (entityRefs && owners)
        ? {}
        : { entityRef: entityRefs, owner: owners };
    const scope = await this.fleet.scope(caller, filter);
    const reach = new Reach(MAX_PREVIEW_PIPELINES);
    const unmatched = new Set(entityRefs);
    const all: RuledStage[] = [];
    const skipped: FreezePreview['skipped'] = [];
    for await (const batch of this.#pipelines.within(scope)) {
      for (const pipeline of batch) {
        const stages = matchingStages(rule, pipeline.entity, pipeline.stages);
        reach.add(pipeline, stages);
        all.push(...pipeline.stages);
        matchingStages(anywhere, pipeline.entity, pipeline.stages)
          .filter(stage => !stage.environment && !stages.includes(stage))
          .forEach(({ name }) =>
            skipped.push({ entityRef: pipeline.entityRef, stage: name }),
          );
        if (stages.length > 0) {
          unmatched.delete(pipeline.entityRef);
        }
      }
    }
    const ambiguous = environmentStageNames(environments ?? [], all);
    return {
      ...reach.result(),
      missed: [...unmatched],
      skipped: skipped
        .filter(({ stage }) => ambiguous.has(stage))
        .slice(0, MAX_PREVIEW_PIPELINES),
    };
  }
}
