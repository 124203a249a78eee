import { ConflictError } from '@backstage/errors';
import {
  compareFreight,
  CreatePromotionRequest,
  FreightWithStatus,
  Promotion,
  Rollback,
} from '@promotions/backstage-plugin-promotions-common';
import {
  desiredStateViews,
  displayVersion,
  findUnfinished,
  moveOf,
  PipelineSnapshot,
  returnsTo,
  versionToOverwrite,
  yieldsTo,
} from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * Decides at request time whether a promotion is a rollback: the request says
 * so, or the stage returns to older freight that it ran before.
 *
 * @throws ConflictError if it would replace a newer version and the request
 * sets `rollback` to false
 */
export function rollbackIntent(
  snapshot: PipelineSnapshot,
  members: FreightWithStatus[],
  { stage, rollback, mark }: CreatePromotionRequest,
): Rollback | undefined {
  const definition = snapshot.pipeline.stages.find(it => it.name === stage);
  const byId = new Map(snapshot.freight.map(item => [item.id, item]));
  const facts = {
    name: stage,
    current: snapshot.current.filter(entry => entry.stage === stage),
    desired: definition && desiredStateViews(snapshot, definition),
    unverified: members
      .filter(member => returnsTo(snapshot, stage, member))
      .map(({ id }) => id),
  };
  const promoted = facts.current.map(entry => entry.freight);
  const running = snapshot.promotions.find(
    item => item.stage === stage && item.phase === 'Running',
  );
  const [unfinished] =
    rollback && definition ? findUnfinished(snapshot, definition) : [];
  const arriving = [running, unfinished].flatMap(item => item?.freight ?? []);
  // A rollback before catching up replaces what a lost promotion has released.
  const lost = (facts.desired ?? []).flatMap(({ change, freight }) =>
    rollback && change?.claimedPromotion ? freight : [],
  );
  const from = members.flatMap(member => {
    const present = versionToOverwrite(facts, member, byId)?.id ?? '';
    const isReturn = moveOf(facts, member.id, byId) === 'return';
    const undone = rollback || isReturn ? promoted : [];
    const replaced = [present, ...undone, ...arriving, ...lost]
      .flatMap(id => byId.get(id) ?? [])
      .filter(({ id, origin }) => origin === member.origin && id !== member.id);
    if (rollback) {
      return replaced;
    }
    const newer = replaced.filter(other => compareFreight(other, member) < 0);
    if (rollback === false && newer.length > 0) {
      throw new ConflictError(
        `${stage} has or is receiving the newer version ${displayVersion(
          newer[0],
        )}. To roll back, set rollback to true.`,
      );
    }
    // Requesting the current freight returns from the one that is arriving.
    return isReturn || [present, ...promoted].includes(member.id) ? newer : [];
  });
  const ids = [...new Set(from.map(({ id }) => id))];
  // `rollbackAtStart` adds the version of an open pull request if it is merged.
  const proposed =
    running && yieldsTo(snapshot, running, ...members) ? running.freight : [];
  const ran = ids.filter(id => promoted.includes(id) || !proposed.includes(id));
  // Keeping a revert marks nothing, but must render the source of that release.
  const keepsRevert = members.every(
    member =>
      returnsTo(snapshot, stage, member) &&
      versionToOverwrite(facts, member, byId)?.id === member.id,
  );
  if (ids.length === 0 && !keepsRevert) {
    return undefined;
  }
  const marked = ran.length > 0 ? ran : ids;
  return { from: mark === false ? [] : marked };
}

/** @throws ConflictError if only one of a request and the promotion that it joins marks a version */
export function assertSameIntent(
  snapshot: PipelineSnapshot,
  members: FreightWithStatus[],
  request: CreatePromotionRequest,
  { rollback, stage }: Promotion,
): void {
  const marks = Boolean(rollback?.from.length);
  if (request.mark === false && marks) {
    throw new ConflictError(
      `A rollback of ${stage} to this version is in progress, and marks the newer one. Abort it first.`,
    );
  }
  if (
    request.rollback &&
    rollback &&
    !marks &&
    rollbackIntent(snapshot, members, request)?.from.length
  ) {
    throw new ConflictError(
      `This version is already being deployed to ${stage}, without marking the newer one. Reject the newer version, or abort that promotion and roll back.`,
    );
  }
}
