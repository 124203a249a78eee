import { canonicalJson, fingerprint } from '../decision/fingerprint';
import { freightById } from '../lookup/lists';
import {
  Approval,
  Freight,
  PipelineSnapshot,
  PlanChange,
  Stage,
} from '../../model';
import { isRecord } from '../../lib/isRecord';
import { PlanContent, planChanges } from './changes';
import { isImmutableInput } from './inputs';
import { currentPlan, PlanPart, ReleasePlan } from './releasePlan';

/** Characters of JSON that are stored for each half of a plan. */
const MAX_STORED_LENGTH = 64 * 1024;

/** An approval or an override. */
export type PlanBound = Pick<Approval, 'stage' | 'freight' | 'plan'>;

/** Returns the current plan of an approval's stage and freight, if both exist. */
export function planFor(
  snapshot: PipelineSnapshot,
  bound: PlanBound,
): ReleasePlan | undefined {
  const stage = snapshot.pipeline.stages.find(s => s.name === bound.stage);
  const freight = freightById(snapshot.freight).get(bound.freight);
  return stage && freight && currentPlan(snapshot, stage, freight);
}

/** Whether it was given for another plan than the current one. */
export function isStale(snapshot: PipelineSnapshot, bound: PlanBound): boolean {
  return (
    bound.plan !== undefined && bound.plan !== planFor(snapshot, bound)?.digest
  );
}

/**
 * Whether two approvals together cover the current plan: `own` its artifacts and
 * inputs, and `later`, of another release, its steps. Edited steps can read more
 * inputs, if these are immutable or were approved with the steps.
 */
export function coversPlan(
  snapshot: PipelineSnapshot,
  { stage, freight }: { stage: Stage; freight: Freight },
  { own, later }: { own: PlanBound; later: PlanBound },
): boolean {
  const { definition, inputs } = currentPlan(snapshot, stage, freight);
  const [before, since] = [own, later].map(({ plan }) => {
    const digest = plan?.split('.')[1];
    const part = snapshot.planParts?.find(item => item.digest === digest);
    return part ? JSON.parse(part.content) : {};
  });
  const isSame = (a: unknown, b: unknown) =>
    canonicalJson([a]) === canonicalJson([b]);
  const isApproved = ([name, value]: [string, unknown]) =>
    isSame(before.inputs[name], value) ||
    (before.inputs[name] === undefined &&
      (name.startsWith('freight')
        ? isImmutableInput(stage, name)
        : isSame(since.inputs?.[name], value)));
  return (
    later.plan?.split('.')[0] === definition.digest &&
    isSame(before.artifacts, inputs.content.artifacts) &&
    !inputs.content.sourceHead &&
    isRecord(before.inputs) &&
    Object.entries(inputs.content.inputs as object).every(isApproved)
  );
}

/** Lists what has changed since the plan with that digest. */
export function changesSince(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
  digest: string | undefined,
): PlanChange[] {
  const [definition, inputs] = digest?.split('.') ?? [];
  const plan = currentPlan(snapshot, stage, freight);
  return [
    ...partChanges(snapshot, definition, plan.definition),
    ...partChanges(snapshot, inputs, plan.inputs),
  ];
}

/** Much freight shares one earlier definition, so compare it once. */
const comparisons = new WeakMap<PlanPart, Map<string, PlanChange[]>>();

/** Lists how the part differs from the stored one with that digest. */
export function partChanges(
  { planParts = [] }: PipelineSnapshot,
  digest: string,
  part: PlanPart,
): PlanChange[] {
  const stored =
    digest !== part.digest && planParts.find(item => item.digest === digest);
  if (!stored) {
    return [];
  }
  const cache = comparisons.get(part) ?? new Map<string, PlanChange[]>();
  const changes =
    cache.get(digest) ??
    planChanges(JSON.parse(stored.content), shortened(part.content));
  comparisons.set(part, cache.set(digest, changes));
  return changes;
}

/** Stores a plan, so that later changes to it can be listed. */
export function withPlan<S extends PipelineSnapshot>(
  snapshot: S,
  { definition, inputs }: ReleasePlan,
): S {
  const { planParts = [] } = snapshot;
  const added = [definition, inputs]
    .filter(({ digest }) => !planParts.some(item => item.digest === digest))
    .map(({ digest, content }) => ({
      digest,
      content: JSON.stringify(shortened(content)),
    }));
  return { ...snapshot, planParts: [...planParts, ...added] };
}

/** Replaces the largest sections by their hashes until the rest fits. */
function shortened(content: PlanContent): PlanContent {
  const sections = Object.entries(content)
    .map(([key, value]) => ({ key, size: JSON.stringify(value)?.length ?? 0 }))
    .sort((a, b) => b.size - a.size);
  let total = sections.reduce((sum, { size }) => sum + size, 0);
  const result = { ...content };
  for (const { key, size } of sections) {
    if (total > MAX_STORED_LENGTH) {
      const hash = fingerprint(content[key]).slice(0, 16);
      result[key] = `too large to compare (${hash})`;
      total -= size;
    }
  }
  return result;
}
