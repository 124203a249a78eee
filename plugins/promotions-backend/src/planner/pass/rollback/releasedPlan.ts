import {
  fingerprint,
  setName,
  imagesIn,
  EarlierRelease,
  NewPromotion,
  PipelineSnapshot,
  PromotionFacts,
  inputPathsOf,
  readsEditableFreight,
  readsEditableOrigins,
  currentFacts,
  planDefinition,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Freight, Stage } from '@promotions/backstage-plugin-promotions-common';
import { stepRecords } from '../stepRecords';

/**
 * Finds the plan that released the members, or explains why it cannot run
 * again. Returns no `release` if the rollback runs the current plan.
 */
export function releasedPlan(
  snapshot: PipelineSnapshot,
  stage: Stage,
  members: readonly Freight[],
): { release?: EarlierRelease } | { why: string } {
  if (stage.environment === undefined || !snapshot.releases) {
    return {};
  }
  const refusal = (cause: string) => ({
    why: `The plan that released ${setName(
      members,
    )} ${cause}. Review the current plan, and roll back manually.`,
  });
  const found = snapshot.releases.find(
    ({ promotion }) =>
      promotion.stage === stage.name &&
      members.some(({ id }) => promotion.freight.includes(id)),
  );
  if (!found) {
    return refusal('is not stored');
  }
  if (destinationOf(found.stage) !== destinationOf(stage)) {
    return refusal('is for another environment or other targets');
  }
  if (members.some(member => hasMoved(member, found))) {
    return refusal('deploys images from their previous repository');
  }
  const facts = releasedFacts(snapshot, found, members);
  const { environment, originalEnvironment } = stage;
  const released = { ...found.stage, environment, originalEnvironment };
  return facts
    ? { release: { ...found, stage: released, facts } }
    : refusal('reads values that were not stored with it');
}

function hasMoved(member: Freight, { facts }: EarlierRelease): boolean {
  const pinned = facts?.freight.filter(({ id }) => id === member.id) ?? [];
  return imagesIn(pinned).some(
    ({ repository }) =>
      !imagesIn([member]).some(it => it.repository === repository),
  );
}

function destinationOf(stage: Stage): string {
  const { environment } = planDefinition(stage).content;
  return fingerprint([environment, stage.targets.map(t => t.name).sort()]);
}

/**
 * Other origins keep their current versions. Undefined if the steps could read
 * an editable value that the release did not pin.
 */
function releasedFacts(
  snapshot: PipelineSnapshot,
  { stage, facts: pinned }: EarlierRelease,
  members: readonly Freight[],
): PromotionFacts | undefined {
  const current = currentFacts(snapshot, stage, members);
  const pinnedCopy = ({ id }: Freight) =>
    pinned?.freight.find(item => item.id === id);
  const readsUnpinned =
    (!pinned && inputPathsOf(stage).some(([name]) => name === 'entity')) ||
    (!members.every(pinnedCopy) && readsEditableFreight(stage)) ||
    (!current.freight.every(pinnedCopy) && readsEditableOrigins(stage));
  const freight = current.freight.map(item => pinnedCopy(item) ?? item);
  return readsUnpinned ? undefined : { ...current, ...pinned, freight };
}

/** Makes a new promotion run the steps, tasks and inputs of the release. */
export function withReleasedPlan(
  { promotion, plan }: NewPromotion,
  { stage, facts }: EarlierRelease,
): NewPromotion {
  return {
    promotion: { ...promotion, planDigest: planDefinition(stage).digest },
    plan: { ...plan, stage },
    steps: stepRecords(stage.promotion.steps),
    facts,
  };
}
