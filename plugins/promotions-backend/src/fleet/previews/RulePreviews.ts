import { ConflictError, InputError } from '@backstage/errors';
import {
  Freeze,
  FreezePreview,
  FreezeScope,
  FreezeScopeRequest,
  Policy,
  PolicyPreview,
} from '@promotions/backstage-plugin-promotions-common';
import {
  matchingStages,
  RuledStage,
  rulesForEntity,
  StageRules,
} from '@promotions/backstage-plugin-promotions-common/internal';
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
import { Actor } from '../../engine/callers';
import { ruleWithCurrentNames } from '../../outbound/environments/currentNames';
import { Caller } from '../../permissions/Caller';
import { currentRules, Rules } from '../calendar/currentRules';
import { overruledWarnings } from '../calendar/overruledWarnings';
import { Reach } from '../calendar/Reach';
import { RuledPipeline, RuledPipelines } from '../calendar/RuledPipelines';
import { Fleet } from '../scope';
import { environmentStageNames } from '../scope/environmentStageNames';
import { Effect, passEffects } from './passEffects';
import { PipelineAccess } from '../../engine/PipelineAccess';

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
    request: FreezeScopeRequest,
  ): Promise<FreezePreview> {
    const { draft, ...fields } = request;
    const scope = orThrow(parseFreezeScope(fields));
    const rules = await this.#rules();
    // Overrides refer to the name.
    const { name = DRAFT_NAME } =
      rules.freezes.find(({ id }) => id === draft?.replaces) ?? {};
    const freeze = await this.#draft(caller, request, draftFreeze, {
      name,
      reason: name,
    });
    return this.#preview(
      caller,
      scope,
      rules,
      freeze && { freezes: [...without(rules.freezes, freeze), freeze] },
    );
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
    return this.#preview(caller, freeze, rules, { freezes });
  }

  /** @throws InputError if the scope is not valid for a policy */
  async policy(
    caller: Caller,
    request: Omit<FreezeScopeRequest, 'selection'>,
  ): Promise<PolicyPreview> {
    const { draft: _draft, ...fields } = request;
    const scope = orThrow(parsePolicyScope(fields));
    const rules = await this.#rules();
    const policy = await this.#draft(caller, request, draftPolicy, {
      name: DRAFT_NAME,
    });
    const change = policy && {
      policies: inEvaluationOrder([...without(rules.policies, policy), policy]),
    };
    const matched: StageRules[] = [];
    const {
      missed: _missed,
      skipped: _skipped,
      ...preview
    } = await this.#preview(caller, scope, rules, change, it =>
      matched.push(it),
    );
    return {
      ...preview,
      warnings: policy && overruledWarnings(policy, matched, 1),
    };
  }

  /** Returns the rule as it would be saved, or undefined while its form is incomplete. */
  async #draft<Request, Rule extends Policy | Freeze>(
    { actor }: Caller,
    { draft, ...scope }: FreezeScopeRequest,
    build: (
      access: PipelineAccess,
      request: Request,
      actor: Actor,
      replaces?: string,
    ) => Promise<Rule>,
    defaults: Partial<Request>,
  ): Promise<Rule | undefined> {
    const fields = { ...defaults, ...draft?.fields, ...scope } as Request;
    try {
      return (
        draft &&
        (await this.#named(
          await build(this.access, fields, actor, draft.replaces),
        ))
      );
    } catch (error) {
      if (error instanceof InputError || error instanceof ConflictError) {
        return undefined;
      }
      throw error;
    }
  }

  /**
   * @param change - Without it, the preview lists no effects.
   * @param onMatch - receives the changed rules of each stage in the scope
   */
  async #preview(
    caller: Caller,
    parsed: FreezeScope,
    rules: Rules,
    change: Partial<Rules> | undefined,
    onMatch?: (rules: StageRules) => void,
  ): Promise<FreezePreview> {
    const edited = { ...rules, ...change };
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
        const { entity, entityRef, stages } = pipeline;
        const matched = matchingStages(scope, entity, stages);
        reach.add(pipeline, matched);
        all.push(...stages);
        // List the stages that a user may expect to match but that do not, because the matrix
        // can show a stage of another environment in an empty cell of this one's column.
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
        const [was, is] = [rules, edited].map(it =>
          rulesForEntity({ ...it, entity }),
        );
        matched.forEach(stage => onMatch?.(is(stage)));
        if (stages.some(stage => !isDeepStrictEqual(was(stage), is(stage)))) {
          affected.add(pipeline);
        }
      }
    }
    const ambiguous = environmentStageNames(environments ?? [], all);
    return {
      ...reach.result(),
      ...(change && (await this.#effects([...affected], edited))),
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
