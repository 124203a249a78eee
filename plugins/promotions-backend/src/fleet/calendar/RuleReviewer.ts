import {
  Freeze,
  matchesGlob,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import {
  didYouMean,
  fleetEnvironment,
  isFreezeOver,
  matchingStages,
  rulesForEntity,
  StageRules,
  windowWarnings,
  withFormerNames,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  environmentsNamedBy,
  ruleWithCurrentNames,
} from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { describeUnknownEnvironments } from '../../outbound/environments/unknownNames';
import { currentRules } from './currentRules';
import { overruledWarnings } from './overruledWarnings';
import { RuledPipelines } from './RuledPipelines';
import { Fleet } from '../scope';
import { Caller } from '../../permissions/Caller';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import { PipelineAccess } from '../../engine/PipelineAccess';

type Rule = Policy | Freeze;

/** The result of comparing rules with the stages that a caller can see. */
interface Scan {
  /** The rules of each stage that a rule matches. */
  matched: Map<Rule, StageRules[]>;
  stages: Set<string>;
  /** Environments, and the names of stages that have none. */
  columns: Set<string>;
  /** Warnings for configured rules that use a component's former name. */
  renames: Map<Rule, Set<string>>;
}

/**
 * Resolves renamed environments in policies and freezes, and adds warnings for
 * their authors.
 */
export class RuleReviewer {
  readonly #pipelines: RuledPipelines;
  readonly #store: CalendarStore;

  constructor(
    private readonly fleet: Fleet,
    private readonly access: Pick<PipelineAccess, 'configured' | 'now'>,
  ) {
    this.#store = new CalendarStore(fleet.database);
    this.#pipelines = new RuledPipelines(this.#store);
  }

  /** @param request - Has time zones that are lost when a rule is parsed. */
  async review<T extends Rule>(
    caller: Caller,
    stored: readonly T[],
    request?: unknown,
  ): Promise<T[]> {
    const environments = await this.fleet.environments.current();
    const rules = stored.map(rule => ruleWithCurrentNames(environments, rule));
    const active = rules.filter(rule => !this.#isOver(rule));
    const scan = await this.#scan(caller, active);
    return rules.map(rule => {
      const warnings = [
        ...describeUnknownEnvironments(environments, environmentsNamedBy(rule)),
        ...scopeWarnings(rule, scan, environments),
        ...('gates' in rule
          ? overruledWarnings(rule, scan.matched.get(rule) ?? [])
          : []),
        ...(scan.renames.get(rule) ?? []),
        ...windowWarnings([rule, request]),
      ];
      return active.includes(rule) && warnings.length > 0
        ? { ...rule, warnings }
        : rule;
    });
  }

  #isOver(rule: Rule): boolean {
    return 'windows' in rule && isFreezeOver(rule, this.access.now());
  }

  async #scan(caller: Caller, rules: readonly Rule[]): Promise<Scan> {
    const scan: Scan = {
      matched: new Map(rules.map(rule => [rule, []])),
      stages: new Set(),
      columns: new Set(),
      renames: new Map(rules.map(rule => [rule, new Set()])),
    };
    if (rules.length === 0) {
      return scan;
    }
    const { policies } = await currentRules(
      this.#store,
      this.access,
      await this.fleet.environments.current(),
    );
    const scope = await this.fleet.scope(caller, {});
    for await (const batch of this.#pipelines.within(scope)) {
      for (const { entity, entityRef, stages } of batch) {
        for (const rule of rules) {
          if (withFormerNames(rule, entity) !== rule) {
            scan.renames
              .get(rule)
              ?.add(
                `Uses a former name of \`${entityRef}\`, and still applies to it. Update the configuration.`,
              );
          }
        }
        for (const stage of stages) {
          scan.stages.add(stage.name);
          scan.columns.add(fleetEnvironment(stage));
        }
        const rulesOf = rulesForEntity({ policies, freezes: [], entity });
        for (const [rule, found] of scan.matched) {
          found.push(...matchingStages(rule, entity, stages).map(rulesOf));
        }
      }
    }
    return scan;
  }
}

function scopeWarnings(
  rule: Rule,
  { matched, stages, columns }: Scan,
  environments: Environments,
): string[] {
  // Nothing to compare with, as for a token that cannot read pipelines.
  if (stages.size === 0) {
    return [];
  }
  const names = [...stages];
  const selected = ('selection' in rule && rule.selection?.environments) || [];
  return [
    ...rule.stages
      .filter(pattern => !names.some(name => matchesGlob(pattern, name)))
      .map(
        pattern =>
          `Unknown stage \`${pattern}\`.${
            environments.find(pattern)
              ? ' To select the environment, use `environments`.'
              : didYouMean(pattern, names)
          }`,
      ),
    ...selected
      .filter(name => !columns.has(name) && !environments.find(name))
      .map(
        name =>
          `Unknown environment or stage \`${name}\`.${didYouMean(
            name,
            columns,
          )}`,
      ),
    ...(matched.get(rule)?.length
      ? []
      : ['Matches no stage that you can see.']),
  ];
}
