import {
  Decision,
  Promotion,
  PromotionsApi,
  Requirement,
  RetryPreview,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  jointDecision,
  memberDecisions,
  warningsToForce,
} from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * Returns the IDs of the other members, if the decision is for a set that
 * contains the freight.
 */
export function companionsIn(
  decision: Decision | undefined,
  freight: string,
): string[] | undefined {
  const ids =
    decision?.with && memberDecisions(decision).map(own => own.freight);
  return ids?.includes(freight) ? ids.filter(id => id !== freight) : undefined;
}

/** Returns the IDs of the decision's freight, or of all members of its set. */
export function memberIds(decision: Decision): string[] {
  return memberDecisions(decision).map(({ freight }) => freight);
}

/** Returns the IDs of the members whose decision has warnings or notes. */
export function membersWithWarnings(decision: Decision): string[] {
  return memberDecisions(decision)
    .filter(({ warnings, notes }) => warnings?.length || notes?.length)
    .map(({ freight }) => freight);
}

/** Returns the `force` field of a rollback whose dialog has shown the decision. */
export function forceFor(decision: Decision | undefined) {
  return decision && warningsToForce(decision, 'rollBack').length > 0
    ? { force: true }
    : undefined;
}

/**
 * Returns the fields that make a request fail rather than differ from its
 * preview.
 */
export function asPreviewed({
  decision,
  effect,
  overriders,
}: Pick<RetryPreview, 'decision' | 'effect' | 'overriders'>) {
  const expected = effect?.kind === 'start' ? 'start' : 'wait';
  return {
    ...forceFor(decision),
    expect: expected,
    request: true,
    ...(overriders && { requestOverride: true }),
  } as const;
}

/** Whether the user must see a warning before promoting. */
export function needsConfirmation(decision: Decision): boolean {
  return (
    decision.overwrites !== undefined ||
    decision.setupWarning !== undefined ||
    membersWithWarnings(decision).length > 0
  );
}

const WORST_FIRST: Requirement['status'][] = [
  'Unmet',
  'Waiting',
  'NotEvaluated',
  'Overridden',
  'Met',
];

/**
 * Returns each requirement once. For a set, uses the worst status among the
 * members.
 */
export function jointRequirements(decision: Decision): Requirement[] {
  const rank = ({ status }: Requirement) => WORST_FIRST.indexOf(status);
  const worst = new Map<string, Requirement>();
  for (const item of memberDecisions(decision).flatMap(
    own => own.requirements,
  )) {
    const existing = worst.get(item.id);
    if (!existing || rank(item) < rank(existing)) {
      worst.set(item.id, item);
    }
  }
  return [...worst.values()];
}

/**
 * Returns the plan digests of all members, separated by commas. A member's
 * `plan` lists its own digest first, followed by those of the other members.
 */
export function jointPlan(decision: Decision): string | undefined {
  return (
    memberDecisions(decision)
      .flatMap(member => member.plan?.split(',')[0] ?? [])
      .join(',') || undefined
  );
}

/** Fetches the current joint decision for the members of a set. */
export async function fetchJointDecision(
  api: PromotionsApi,
  pipelineId: string,
  { stage, freight: ids }: Pick<Promotion, 'stage' | 'freight'>,
  options?: { forApprovers: true },
): Promise<Decision | undefined> {
  const responses = await Promise.all(
    ids.map(freight =>
      api.getDecisions(pipelineId, { stage, freight, ...options }),
    ),
  );
  const found = responses.flatMap(
    ({ items }) => items.find(item => item.stage === stage) ?? [],
  );
  return found.length > 0 ? jointDecision(found) : undefined;
}

/** Whether the decision is for exactly this set. */
export function isDecisionFor(decision: Decision, ids: string[]): boolean {
  const members = memberDecisions(decision);
  return (
    members.length === ids.length &&
    members.every(({ freight }) => ids.includes(freight))
  );
}

/** Omits the requirements that do not block, such as future freezes. */
export function withOpenRequirements(decision: Decision): Decision {
  return {
    ...decision,
    requirements: decision.requirements.filter(isOpen),
    with: decision.with?.map(withOpenRequirements),
  };
}
