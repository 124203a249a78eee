import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasStageMoved,
  PipelineSnapshot,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** Whether one of the ids or aliases means the freight. */
function isAmong(
  { freight }: PipelineSnapshot,
  refs: Array<string | null>,
  id: string,
): boolean {
  const alias = freight.find(it => it.id === id)?.alias;
  return refs.some(ref => ref === id || ref === alias);
}

/** Id of the promotion that has done what is asked for, since the caller looked. */
export function doneMeanwhile(
  snapshot: PipelineSnapshot,
  members: Freight[],
  { stage, seen }: CreatePromotionRequest,
): string | undefined {
  const there = snapshot.current.filter(
    it => it.stage === stage && members.some(({ id }) => id === it.freight),
  );
  return seen && there.length === members.length
    ? there.find(it => !isAmong(snapshot, seen, it.freight))?.promotionId
    : undefined;
}

/**
 * Why a promotion of the members would undo one that is ahead of it. What waits
 * for people or for time, or will never start, is not ahead: it lets others pass.
 */
export function whyUnsettled(
  snapshot: PipelineSnapshot,
  stage: string,
  members: string[],
  known: Array<string | null> = [],
): string | undefined {
  const originOf = (id: string) =>
    snapshot.freight.find(it => it.id === id)?.origin;
  const origins = members.map(originOf);
  const coming = snapshot.promotions
    .filter(it => it.stage === stage)
    .filter(
      it =>
        it.phase === 'Running' ||
        (it.phase === 'Pending' &&
          it.decision.verdict === 'Eligible' &&
          !hasStageMoved(snapshot, it)),
    )
    .flatMap(it => it.freight)
    .find(
      id => origins.includes(originOf(id)) && !isAmong(snapshot, known, id),
    );
  const version = coming && versionIn(snapshot, coming);
  return (
    version &&
    `${version} is being promoted to ${stage}. Wait for that, or abort it.`
  );
}

/**
 * Nobody replaces what they have not seen, whether it runs in the stage or is on
 * its way there. `seen` says what they saw of all members' origins, `replaces`
 * what they saw of the origin of `named`.
 *
 * @throws ConflictError
 */
export function assertSeen(
  snapshot: PipelineSnapshot,
  named: Freight,
  members: Freight[],
  { stage, seen, replaces }: CreatePromotionRequest,
): void {
  const ids = members.map(({ id }) => id);
  /** `null` among the known: the stage may run nothing. */
  const assertKnown = (replacing: Freight[], known: Array<string | null>) => {
    const unsettled = whyUnsettled(snapshot, stage, ids, known);
    if (unsettled) {
      throw new ConflictError(unsettled);
    }
    for (const { origin } of replacing) {
      const id = snapshot.current.find(
        it => it.stage === stage && it.origin === origin,
      )?.freight;
      if (id ? !isAmong(snapshot, known, id) : !known.includes(null)) {
        const running = id ? versionIn(snapshot, id) : 'nothing';
        throw new ConflictError(
          `The stage ${stage} has changed: it runs ${running} now. Look at it again before you replace that.`,
        );
      }
    }
  };
  if (seen) {
    assertKnown(members, [...seen, ...ids, null]);
  }
  if (replaces !== undefined) {
    assertKnown([named], [replaces]);
  }
}
