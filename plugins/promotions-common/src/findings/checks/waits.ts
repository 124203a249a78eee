import { findExpectedWait } from '../../execution/lifecycle';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../../execution/steps/phase';
import { stopReason } from '../../rules/objections';
import { Check, draft } from '../Draft';
import {
  awaitedPullRequests,
  currentReleases,
  leftOpen,
  openReleases,
  Release,
  releaseOf,
  stallOf,
} from '../releases';
import { objectionTo, StageFacts } from '../stageFacts';

export const checkStalls: Check = facts =>
  [...openReleases(facts), ...facts.queue.map(releaseOf)].flatMap(
    ({ subject, problem, isRollback }) => {
      const stall = stallOf(problem);
      return stall
        ? draft(isRollback ? 'rollbackStalled' : 'stalled', {
            ...subject,
            since: stall.since,
            cause: { message: stall.message },
            needs: 'owners',
          })
        : [];
    },
  );

/** No step can close a pull request once its promotion has ended. */
export const checkUnwantedMerges: Check = facts =>
  currentReleases(facts).flatMap(release => {
    const objection = objectionTo(facts, release.subject.promotionId);
    const [open] = leftOpen(facts, release);
    return objection && open
      ? draft('mergeUnwanted', {
          ...release.subject,
          since: objection.at,
          cause: { url: open.url, message: stopReason(objection) },
          needs: 'owners',
        })
      : [];
  });

export const checkPullRequests: Check = facts =>
  openReleases(facts).flatMap(release => {
    const open = awaitedPullRequests(facts, release);
    if (
      open.length === 0 ||
      facts.promotion?.abortRequestedBy ||
      objectionTo(facts, release.subject.promotionId)
    ) {
      return [];
    }
    // After the block has ended, it is a draft until the step has run again.
    const block =
      facts.promotion?.progress?.mergeBlockers
        ?.map(it => it.message)
        .join(' ') ?? open.find(({ reason }) => reason === 'Blocked')?.message;
    const blocked = block
      ? draft('mergeBlocked', {
          ...release.subject,
          since: facts.promotion?.progress?.at,
          cause: { url: open[0].url, message: block },
        })
      : [];
    const conflict = open.find(({ reason }) => reason === 'Conflict');
    if (block && !conflict) {
      return blocked;
    }
    // A step merges such a pull request once the forge's checks have passed.
    const forPerson = open.find(({ reason }) => reason !== 'Merging');
    const { url, message, lastTransitionAt } = conflict ?? forPerson ?? open[0];
    const purpose = release.isRollback
      ? 'The merge starts the rollback'
      : warningAbout(facts, release);
    const wait = draft(conflict ? 'mergeConflict' : 'waitingForMerge', {
      ...release.subject,
      since: conflict?.observedAt ?? lastTransitionAt,
      cause: { url, message: conflict || !forPerson ? message : purpose },
      needs: forPerson ? 'owners' : 'nobody',
    });
    return [wait, blocked].flat();
  });

/** An objection that does not stop a promotion is a warning to whoever merges. */
function warningAbout({ objections }: StageFacts, { subject }: Release) {
  const found = objections?.find(it => it.promotion.id === subject.promotionId);
  return found && stopReason(found.objection);
}

/** Reports sync windows, paused canaries and steps that wait for a known time. */
export const checkExpectedWaits: Check = facts =>
  openReleases(facts).flatMap(release => {
    const hasOwnFinding =
      awaitedPullRequests(facts, release).length > 0 ||
      release.subject.freight.some(id => facts.awaitingApproval.includes(id));
    const wait = waitsOf(facts, release).find(
      ({ waitingFor, uses = '' }) =>
        !STEPS_THAT_WAIT_FOR_MERGE.includes(uses) &&
        (waitingFor !== 'person' || !hasOwnFinding),
    );
    return wait
      ? draft(wait.waitingFor === 'window' ? 'syncWindow' : 'waiting', {
          ...release.subject,
          cause: { message: wait.message },
          needs: wait.waitingFor === 'person' ? 'requester' : 'nobody',
        })
      : [];
  });

function waitsOf(
  facts: StageFacts,
  { run, subject }: Release,
): StageFacts['waitingSteps'] {
  const { promotion, waitingSteps = [], targets, conditions } = facts;
  if (!run) {
    return waitingSteps;
  }
  const wait =
    !promotion &&
    run.deploy === 'Progressing' &&
    findExpectedWait({
      stage: facts,
      freight: subject.freight,
      targets: targets.flatMap(({ state }) => state ?? []),
      conditions,
    });
  return wait ? [wait] : [];
}
