import {
  driftCause,
  driftedTargets,
  outsideChangeIn,
  outsideChangeMessage,
  findDeployingRelease,
  listReleases,
  targetHealth,
  Check,
  currentIds,
  draft,
  nameInStage,
  StageFacts,
  describeUnreached,
  listFailingEdits,
  objectionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeployedLate } from './promotions';
import { awaitsParent } from './waits';

/** Reports a commit that changed the version without a promotion. */
export const checkGit: Check = facts => {
  const outside = outsideChangeIn(facts);
  if (!outside) {
    return [];
  }
  const { change, freight, value } = outside;
  const held = [
    ...freight.map(id => nameInStage(facts, facts.freight, [id])),
    ...(value ? [value] : []),
  ];
  const name = held.join(', ') || 'another value';
  const message = [
    outsideChangeMessage(outside, change, name),
    objectionIn(facts, freight)?.message,
    facts.overwritesChanges &&
      'The policy lets the next promotion overwrite it.',
  ]
    .filter(Boolean)
    .join(' ');
  // The versions of other origins are still there.
  const gone = currentIds(facts).filter(id => change.replaced.includes(id));
  const promoted = gone.length > 0 ? gone : currentIds(facts);
  const kind = change.claimedPromotion ? 'unknownPromotion' : 'changedOutside';
  return [
    draft(change.ineffective ? 'changeIneffective' : kind, {
      freight: promoted.length > 0 ? promoted : change.replaced,
      since: change.committedAt,
      cause: { message, commits: [change.commit] },
    }),
  ];
};

/** Reports targets that run something else than the promoted versions. */
export const checkDrift: Check = facts => {
  const drifted = driftedTargets(facts);
  // Targets run another version until a rollout reaches them.
  const isExpected =
    (findDeployingRelease(facts) && !isUndoneOnTarget(facts)) ||
    awaitsParent(facts) ||
    isDeployedLate(facts) ||
    drifted.every(({ report }) => isBeingKept(facts, report.freight));
  if (drifted.length === 0 || facts.current.length === 0 || isExpected) {
    return [];
  }
  const message = driftCause(facts, id =>
    nameInStage(facts, facts.freight, [id]),
  );
  const transition = facts.conditions.find(
    ({ type, status }) => type === 'Drifted' && status === 'True',
  );
  // Delay the notification while the changed pods are still starting. The target may
  // yet report their version, which can then be offered as a version to roll back to.
  const isSettled =
    driftedTargets({ ...facts, conditions: [] }).length > 0 ||
    listFailingEdits(facts.health).some(it =>
      ['healthy', 'unhealthy'].includes(targetHealth(it.condition)),
    );
  return [
    draft('drifted', {
      freight: currentIds(facts),
      since: transition?.lastTransitionAt ?? drifted[0].report.receivedAt,
      cause: { message },
      needs: isSettled ? 'owners' : 'nobody',
    }),
  ];
};

/**
 * Reports a finished release that too few of the stage's targets have, because a
 * target was added or more of them are required now. The release stays verified.
 */
export const checkUnreached: Check = facts => {
  const { targets, requiredTargets = Infinity } = facts;
  const required = Math.min(requiredTargets, targets.length);
  const releases = listReleases(facts).filter(it => it.state !== 'pending');
  // A later release, or drift, explains what the targets run instead.
  if (
    releases.some(it => it.state !== 'succeeded') ||
    driftedTargets(facts).length > 0
  ) {
    return [];
  }
  return releases
    .filter(({ arrived }) => arrived.length < required)
    .slice(0, 1)
    .map(({ subject, arrived }) => {
      const names = targets
        .map(({ name }) => name)
        .filter(name => !arrived.includes(name));
      return draft('drifted', {
        freight: subject.freight,
        cause: { message: describeUnreached(names) },
        needs: 'nobody',
      });
    });
};

/** Whether git has the version, and the running promotion makes it the promoted one. */
function isBeingKept({ promotion, desired }: StageFacts, id = ''): boolean {
  const hasIt = (it?: { freight: string[] }) => !!it?.freight.includes(id);
  return hasIt(promotion) && desired.length > 0 && desired.every(hasIt);
}

/**
 * Whether a target has left the version since its promotion. One that has yet
 * to receive it also reports another version.
 */
function isUndoneOnTarget(facts: StageFacts): boolean {
  const { startedAt = '' } = facts.lastSuccess ?? {};
  return driftedTargets(facts).some(
    ({ report }) =>
      report.expected !== undefined &&
      // A report can arrive before the promotion has stored its commit.
      (!facts.promotion || report.freight !== undefined) &&
      report.phase === 'Succeeded' &&
      report.receivedAt > startedAt,
  );
}
