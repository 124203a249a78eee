import { ConflictError, InputError } from '@backstage/errors';
import {
  Freeze,
  FreezePreview,
  FreezeRequest,
  FreezeScope,
  FreezeScopeRequest,
  Policy,
  PolicyPreview,
  PolicyRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  matchingStages,
  RuledStage,
  rulesForEntity,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isDeepStrictEqual } from 'node:util';
import { CalendarStore } from '../../database/calendar/CalendarStore';
import {
  draftFreeze,
  draftPolicy,
} from '../../engine/administration/administration';
import { orNotFound, orThrow } from '../../engine/administration/declarations';
import {
  parseFreezeScope,
  parsePolicyScope,
} from '../../engine/administration/schemas';
import { PipelineAccess } from '../../engine/changePipeline';
import { ruleWithCurrentNames } from '../../outbound/environments/currentNames';
import { Caller } from '../../permissions/Caller';
import { currentRules, Rules } from '../calendar/currentRules';
import { Reach } from '../calendar/Reach';
import { RuledPipeline, RuledPipelines } from '../calendar/RuledPipelines';
import { Fleet } from '../scope';
import { environmentStageNames } from '../scope/environmentStageNames';
import { Effect, passEffects } from './passEffects';
import { SettingOutcomes, StageChange } from './SettingOutcomes';

const MAX_LISTED = 100;
/** Each costs a snapshot and a pass. */
const MAX_PASSES = 200;
const DRAFT_NAME = 'unsaved-draft';

/** Previews a change of policies or freezes, by planning passes under the changed rules. */
export class RulePreviews {
  readonly #store: CalendarStore;
  readonly #pipelines: RuledPipelines;

  constructor(
    private readonly fleet: Fleet,
    private readonly access: PipelineAccess,
  ) {
    this.#store = new CalendarStore(fleet.database);
    this.#pipelines = new RuledPipelines(this.#store);
  }

  /** @throws InputError if the scope is not valid for a freeze */
  async freeze(
    caller: Caller,
    { draft, ...request }: FreezeScopeRequest,
  ): Promise<FreezePreview> {
    const scope = orThrow(parseFreezeScope(request));
    const rules = await this.#rules();
    // Overrides refer to the name.
    const name =
      rules.freezes.find(({ id }) => id === draft?.replaces)?.name ??
      DRAFT_NAME;
    const fields = {
      name,
      reason: name,
      ...draft?.fields,
      ...request,
    } as FreezeRequest;
    const freeze =
      draft &&
      (await ifValid(
        draftFreeze(this.access, fields, caller.actor, draft.replaces),
      ));
    const edited = freeze && {
      ...rules,
      freezes: [...without(rules.freezes, freeze), await this.#named(freeze)],
    };
    return this.#preview(caller, scope, rules, edited);
  }

  /** @throws NotFoundError */
  async freezeEnd(caller: Caller, id: string): Promise<FreezePreview> {
    const rules = await this.#rules();
    const freeze = orNotFound(
      rules.freezes.find(it => it.id === id),
      'freeze',
      id,
    );
    const freezes = without(rules.freezes, freeze);
    return this.#preview(caller, freeze, rules, { ...rules, freezes });
  }

  /** @throws InputError if the scope is not valid for a policy */
  async policy(
    caller: Caller,
    { draft, ...request }: Omit<FreezeScopeRequest, 'selection'>,
  ): Promise<PolicyPreview> {
    const scope = orThrow(parsePolicyScope(request));
    const rules = await this.#rules();
    const fields = {
      name: DRAFT_NAME,
      ...draft?.fields,
      ...request,
    } as PolicyRequest;
    const policy =
      draft &&
      (await ifValid(
        draftPolicy(this.access, fields, caller.actor, draft.replaces),
      ));
    const edited = policy && {
      ...rules,
      policies: inEvaluationOrder([
        ...without(rules.policies, policy),
        await this.#named(policy),
      ]),
    };
    const outcomes = policy && new SettingOutcomes(policy);
    const {
      missed: _missed,
      skipped: _skipped,
      ...preview
    } = await this.#preview(caller, scope, rules, edited, change =>
      outcomes?.add(change),
    );
    return { ...preview, settings: outcomes?.result() };
  }

  /** @param edited - the rules after the change. Without them, it lists no effects. */
  async #preview(
    caller: Caller,
    parsed: FreezeScope,
    rules: Rules,
    edited: Rules | undefined,
    onStage?: (change: StageChange) => void,
  ): Promise<FreezePreview> {
    const scope = await this.#named(parsed);
    const { entityRefs, owners } = scope.selection ?? {};
    const environments = scope.environments ?? scope.selection?.environments;
    const anywhere = {
      ...scope,
      environments: undefined,
      selection: { entityRefs, owners },
    };
    const reach = new Reach(MAX_LISTED);
    const unmatched = new Set(entityRefs);
    const all: RuledStage[] = [];
    const skipped: FreezePreview['skipped'] = [];
    const affected = new Set<RuledPipeline>();
    for await (const batch of this.#pipelines.within(
      await this.fleet.scope(caller, {}),
    )) {
      for (const pipeline of batch) {
        const { entity, entityRef, stages, manualStages } = pipeline;
        const matched = matchingStages(scope, entity, stages);
        reach.add(pipeline, matched);
        all.push(...stages);
        // The matrix fills a gap in a column with a stage of another environment.
        matchingStages(anywhere, entity, stages)
          .filter(
            it =>
              !matched.includes(it) &&
              (!it.environment || matched.length === 0),
          )
          .forEach(({ name: stage, environment }) =>
            skipped.push({ entityRef, stage, environment }),
          );
        if (matched.length > 0) {
          unmatched.delete(entityRef);
        }
        const [was, is] = [rules, edited ?? rules].map(it =>
          rulesForEntity({ ...it, entity }),
        );
        for (const stage of stages) {
          const [before, after] = [was(stage), is(stage)];
          onStage?.({
            before,
            after,
            isMatched: matched.includes(stage),
            isManual: manualStages.includes(stage.name),
          });
          if (!isDeepStrictEqual(before, after)) {
            affected.add(pipeline);
          }
        }
      }
    }
    const ambiguous = environmentStageNames(environments ?? [], all);
    return {
      ...reach.result(),
      ...(edited && (await this.#effects([...affected], edited))),
      missed: [...unmatched],
      skipped: skipped
        .filter(({ stage }) => ambiguous.has(stage))
        .slice(0, MAX_LISTED),
    };
  }

  async #effects(pipelines: RuledPipeline[], rules: Rules) {
    const configured = {
      ...this.access.configured,
      ...rules,
      replacesStored: true,
    };
    const isBusy = ({ stages }: RuledPipeline) =>
      Number(stages.some(it => it.incoming.length > 0));
    const checked = pipelines
      .sort((a, b) => isBusy(b) - isBusy(a))
      .slice(0, MAX_PASSES);
    const effects: Effect[] = [];
    for (const { id, stages } of checked) {
      const found = await passEffects({ ...this.access, configured }, id);
      effects.push(
        ...found.filter(({ stage }) => stages.some(it => it.name === stage)),
      );
    }
    return { effects, unchecked: pipelines.length - checked.length };
  }

  async #rules(): Promise<Rules> {
    return currentRules(
      this.#store,
      this.access,
      await this.fleet.environments.current(),
    );
  }

  async #named<T extends FreezeScope>(rule: T): Promise<T> {
    return ruleWithCurrentNames(await this.fleet.environments.current(), rule);
  }
}

/** A form is previewed while it is being filled in. */
function ifValid<T>(draft: Promise<T>): Promise<T | undefined> {
  return draft.catch(error => {
    if (error instanceof InputError || error instanceof ConflictError) {
      return undefined;
    }
    throw error;
  });
}

function without<T extends Policy | Freeze>(rules: T[], { id }: T): T[] {
  return rules.filter(rule => rule.id !== id);
}

/** Configured policies come first, and keep their order. */
function inEvaluationOrder(policies: Policy[]): Policy[] {
  return [
    ...policies.filter(it => it.source !== 'database'),
    ...policies
      .filter(it => it.source === 'database')
      .sort(
        (a, b) =>
          a.position - b.position ||
          Date.parse(a.createdAt!) - Date.parse(b.createdAt!),
      ),
  ];
}
