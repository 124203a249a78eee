import { stringifyEntityRef } from '@backstage/catalog-model';
import {
  TemplateEffect,
  TemplatePreview,
  TemplateRollout,
  TemplateSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  documentDifferences,
  RenderedTemplate,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { declaresPipelines } from '../entities';
import { Caller } from '../../permissions/Caller';
import { TemplateUse } from '../../database/templates/TemplateUses';
import { eachInSlices, runInSlices } from '../../lib/timeSlices';
import { Plan } from './Planner';
import { TemplatedPipelinesOptions } from './TemplatedPipelines';

/** Maximum number of components listed per outcome. All are counted. */
const MAX_LISTED = 50;

type Sources = Pick<TemplatedPipelinesOptions, 'library' | 'planner' | 'uses'>;

/** Lists all templates, with the components that the caller may see. */
export async function listTemplates(
  { library, uses }: Sources,
  caller: Caller,
): Promise<TemplateSummary[]> {
  const templates = await library.all();
  const visible = await caller.readable([...(await uses.list()).values()]);
  const running = new Map<string | undefined, number>();
  visible.forEach(({ inForce }) =>
    running.set(inForce, (running.get(inForce) ?? 0) + 1),
  );
  const summaries: TemplateSummary[] = [];
  for (const { wave, isFinished, versions, ...template } of templates) {
    const own = visible.filter(use => use.template === template.name);
    const pending = own.filter(use => use.wave !== wave).length;
    const broken = own.filter(use => use.isBroken);
    const listed = broken.slice(0, MAX_LISTED);
    const documents = await uses.documents(listed.map(({ id }) => id));
    summaries.push({
      ...template,
      versions: versions.map(each => ({
        ...each,
        components: running.get(`${each.name}@${each.version}`) ?? 0,
      })),
      rollingOut: !isFinished || pending > 0,
      components: own.length,
      pending,
      broken: broken.length,
      failures: await Promise.all(
        listed.map(({ id, entityRef, inForce: from }) =>
          redactFor(caller, id, {
            entityRef,
            from,
            outcome: 'broken',
            differences: [],
            errors: documents.get(id)?.errors ?? [],
          }),
        ),
      ),
    });
  }
  return summaries;
}

/** Previews a rollout for the components that the caller may see. */
export async function previewRollout(
  { library, planner, uses }: Sources,
  caller: Caller,
  name: string,
  rollout: TemplateRollout,
): Promise<TemplatePreview> {
  await library.checkRollout(name, rollout);
  const before = await library.all();
  const after = before.map(each =>
    each.name === name ? { ...each, rollout } : each,
  );
  const counts = { broken: 0, removed: 0, added: 0, changed: 0, unchanged: 0 };
  const effects: TemplateEffect[] = [];
  for await (const page of planner.candidates([...before, ...after])) {
    const entities = page.filter(entity => !declaresPipelines(entity));
    const refs = entities.map(stringifyEntityRef);
    const usesByEntity = await uses.list(refs);
    const plans = new Map(
      (await planner.plan(entities, after)).map(plan => [plan.entityRef, plan]),
    );
    const affected = await caller.readable(
      refs.flatMap(entityRef => {
        const [use, plan] = [usesByEntity.get(entityRef), plans.get(entityRef)];
        return use?.template === name || plan?.template === name
          ? { id: use?.id ?? entityRef, entityRef, use, plan }
          : [];
      }),
    );
    const results = await runInSlices(
      eachInSlices(affected, function* withOutcome(each) {
        return { ...each, ...(yield* outcomeOf(each.use, each.plan)) };
      }),
    );
    const listed = results.flatMap(({ outcome, ...each }) =>
      ++counts[outcome] <= MAX_LISTED && outcome !== 'unchanged'
        ? { outcome, ...each }
        : [],
    );
    const documents = await uses.documents(listed.map(({ id }) => id));
    for (const { id, entityRef, use, plan, outcome, filled } of listed) {
      // Only a source rendered from a template is known to be JSON.
      const oldSource = use?.inForce && documents.get(id)?.source;
      const newSource = filled?.source;
      effects.push(
        await redactFor(caller, id, {
          entityRef,
          outcome,
          from: use?.inForce,
          to: plan?.wanted,
          differences:
            oldSource && newSource
              ? documentDifferences(
                  JSON.parse(oldSource),
                  JSON.parse(newSource),
                )
              : [],
          errors: filled?.errors ?? [],
        }),
      );
    }
  }
  return { counts, effects };
}

function* outcomeOf(
  use: TemplateUse | undefined,
  plan: Plan | undefined,
): Generator<
  void,
  {
    outcome: keyof TemplatePreview['counts'];
    filled?: RenderedTemplate;
  }
> {
  if (!plan) {
    return { outcome: 'removed' };
  }
  if (use?.inputs === plan.inputs && !use.isBroken) {
    return { outcome: 'unchanged' };
  }
  const filled = yield* plan.fill();
  if (filled.errors) {
    return { outcome: 'broken', filled };
  }
  if (use?.inForce === plan.wanted) {
    return { outcome: 'unchanged' };
  }
  return { outcome: use ? 'changed' : 'added', filled };
}

/**
 * Differences and errors contain stage names, so they require access to all
 * stages.
 */
async function redactFor(
  caller: Caller,
  id: string,
  effect: TemplateEffect,
): Promise<TemplateEffect> {
  return (await caller.seesEverything({ id, entityRef: effect.entityRef }))
    ? effect
    : { ...effect, differences: [], errors: [] };
}
