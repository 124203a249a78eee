import {
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findDecidingTarget,
  baselineIn,
  describeForwardOnly,
  PipelineSnapshot,
  PromotionPlan,
  readServing,
  readStageRecords,
  snapshotIndex,
  versionIn,
  hasLanded,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stageFacts } from '../findings/collectFacts';

/** A promotion of a train's member, with what it replaced. */
type TrainAttempt = Promotion & Pick<PromotionPlan, 'replaces' | 'actual'>;

export type UndoOfMember =
  /** `isInGit`: a commit has already put the earlier version back. */
  | { kind: 'rollBack'; freight: string[]; isInGit: boolean }
  /** A promotion is running, and has not landed. Its end shows whether it has changed the stage. */
  | { kind: 'wait'; freight: string[] }
  /** The train has not changed the stage, or its change is gone. */
  | { kind: 'unchanged'; message: string }
  /** The stage keeps its version on purpose, which is no failure of the undo. */
  | { kind: 'leave'; message: string }
  | { kind: 'refuse'; message: string };

/** Returns the IDs of the freight that git or the cluster had before a promotion. */
export function listReplaced({ replaces, actual }: TrainAttempt): string[] {
  return actual ? actual.freight : replaces;
}

/**
 * Decides how an undo treats a member of the train that it rolls back.
 *
 * @param attempts - the member's promotions, oldest first
 */
export function planUndo(
  snapshot: PipelineSnapshot,
  stage: Stage,
  attempts: TrainAttempt[],
): UndoOfMember {
  const landed = attempts.filter(hasLanded);
  const running = attempts.find(it => it.phase === 'Running' && !hasLanded(it));
  const [first = running] = landed;
  if (!first) {
    return { kind: 'unchanged', message: 'The train has not changed it.' };
  }
  if (stage.promotion.forwardOnly) {
    return { kind: 'leave', message: describeForwardOnly(stage) };
  }
  const released = attempts.flatMap(it => it.freight);
  const originOf = (id: string) => snapshotIndex(snapshot).freight(id)?.origin;
  const changing = running ? [...landed, running] : landed;
  // A later attempt, such as a fix, can include an origin that the earlier ones did not.
  // Each origin returns to the version that it had before its first promotion in the train.
  const freight = changing.flatMap((attempt, index) => {
    const known = changing
      .slice(0, index)
      .flatMap(it => it.freight.map(originOf));
    const added = attempt.freight.filter(id => !known.includes(originOf(id)));
    return findEarlierVersions(snapshot, stage, { ...attempt, freight: added });
  });
  if (freight.length === 0) {
    const had = first.actual?.value
      ? `${first.actual.value}, which is not a version of the pipeline`
      : 'no version';
    return {
      kind: 'refuse',
      message: `${stage.name} had ${had} before the train.`,
    };
  }
  const present = listPresentVersions(snapshot, stage, released);
  const other = present.find(
    id => !id || ![...released, ...freight].includes(id),
  );
  if (other !== undefined) {
    const version = other ? versionIn(snapshot, other) : 'another version';
    return {
      kind: 'leave',
      message: `${stage.name} got ${version} after the train, and keeps it even if its dependencies go back. To revert it too, roll back the stage itself.`,
    };
  }
  const { startedAt = '' } = landed.at(-1) ?? first;
  const isBack =
    present.every(id => freight.includes(id)) &&
    snapshot.promotions.some(
      it =>
        it.stage === stage.name &&
        it.phase === 'Succeeded' &&
        it.startedAt! > startedAt,
    );
  if (isBack) {
    return { kind: 'unchanged', message: 'It has been rolled back already.' };
  }
  const inGit = readServing(readStageRecords(snapshot, stage)).facts.flatMap(
    it => it.inGit?.freight ?? [],
  );
  const isInGit =
    freight.every(id => inGit.includes(id)) &&
    !inGit.some(id => released.includes(id));
  return running
    ? { kind: 'wait', freight }
    : { kind: 'rollBack', freight, isInGit };
}

/** Before its first promotion, a stage has only the baseline that was found in git. */
function findEarlierVersions(
  snapshot: PipelineSnapshot,
  stage: Stage,
  first: TrainAttempt,
): string[] {
  const index = snapshotIndex(snapshot);
  const replaced = listReplaced(first).flatMap(id => index.freight(id) ?? []);
  const isFirstRelease = first.replaces.length === 0;
  return first.freight.flatMap(id => {
    const { origin = '' } = index.freight(id) ?? {};
    const earlier =
      replaced.find(it => it.origin === origin) ??
      (isFirstRelease
        ? index.loaded(origin).find(it => baselineIn(stage, it))
        : undefined);
    return earlier && earlier.id !== id ? earlier.id : [];
  });
}

/** Lists the IDs that the stage has or is receiving from the released origins. An empty one stands for an unknown version in git. */
function listPresentVersions(
  snapshot: PipelineSnapshot,
  stage: Stage,
  released: string[],
): string[] {
  const originOf = (id: string) => snapshotIndex(snapshot).freight(id)?.origin;
  const origins = released.map(originOf);
  const records = readStageRecords(snapshot, stage);
  const targets = readServing(records).facts.filter(it =>
    origins.includes(it.origin),
  );
  const running = records.promotions
    .filter(it => it.phase === 'Running')
    .flatMap(it => it.freight);
  return [
    ...targets.flatMap(({ promoted, inGit }) =>
      [promoted ?? [], inGit?.freight ?? [], inGit?.value ? '' : []].flat(),
    ),
    ...running.filter(id => origins.includes(originOf(id))),
  ];
}

/**
 * Whether a target is still changing to the freight. An earlier version can be unhealthy
 * until the members that it depends on have gone back too, so health does not count.
 */
export function isArriving(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: string[],
): boolean {
  const facts = stageFacts(snapshot, stage);
  const { incoming } = findDecidingTarget(readServing(facts)) ?? {};
  const isCrashing =
    incoming?.reason && freight.includes(incoming.freight ?? '');
  return (
    !isCrashing &&
    facts.targets.some(
      ({ state }) =>
        ![state, ...(state?.reports ?? [])].some(
          it => freight.includes(it?.freight ?? '') && it?.phase !== 'Started',
        ),
    )
  );
}
