import {
  Decision,
  Promotion,
  PromotionsApi,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  jointDecision,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** Ids of what goes with the freight, if the decision is about a set that has it. */
export function companionsIn(
  decision: Decision | undefined,
  freight: string,
): string[] | undefined {
  const ids =
    decision?.with && memberDecisions(decision).map(own => own.freight);
  return ids?.includes(freight) ? ids.filter(id => id !== freight) : undefined;
}

const WORST_FIRST: Requirement['status'][] = [
  'Unmet',
  'Waiting',
  'NotEvaluated',
  'Overridden',
  'Met',
];

/** Each requirement once; of a set, as it is for the member furthest from meeting it. */
export function jointRequirements(decision: Decision): Requirement[] {
  const rank = ({ status }: Requirement) => WORST_FIRST.indexOf(status);
  const worst = new Map<string, Requirement>();
  for (const one of memberDecisions(decision).flatMap(
    own => own.requirements,
  )) {
    const known = worst.get(one.id);
    if (!known || rank(one) < rank(known)) {
      worst.set(one.id, one);
    }
  }
  return [...worst.values()];
}

/** How it stands now with the members of a promotion that has not started. */
export async function askTogether(
  api: PromotionsApi,
  pipelineId: string,
  { stage, freight: ids }: Pick<Promotion, 'stage' | 'freight'>,
): Promise<Decision | undefined> {
  const answers = await Promise.all(
    ids.map(freight => api.getDecisions(pipelineId, { stage, freight })),
  );
  const found = answers.flatMap(
    ({ items }) => items.find(item => item.stage === stage) ?? [],
  );
  return found.length > 0 ? jointDecision(found) : undefined;
}

/** Whether the decision is about exactly this set. */
export function isAbout(decision: Decision, ids: string[]): boolean {
  const members = memberDecisions(decision);
  return (
    members.length === ids.length &&
    members.every(({ freight }) => ids.includes(freight))
  );
}
