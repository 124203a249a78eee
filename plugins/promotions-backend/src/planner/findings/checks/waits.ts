import {
  findExpectedWait,
  findBlocker,
  findLeftOpen,
  findDeployingRelease,
  listOpenReleases,
  listReleases,
  Release,
  STEPS_THAT_WAIT_FOR_MERGE,
  awaitsPerson,
  stallOf,
  driftedTargets,
  stopReason,
  Check,
  draft,
  StageFacts,
  isOverridden,
  readServing,
  objectionTo,
  objectionIn,
  findMissingRules,
  hasInvalidRule,
  isOvertaken,
  hasRecovered,
} from '@promotions/backstage-plugin-promotions-common/internal';

const AWAITS_PARENT =
  'The version is in the manifest of the Application, which its parent has not synced yet';

export const checkStalls: Check = facts =>
  listReleases(facts).flatMap(({ subject, state, problem, isRollback }) => {
    const stall = ['open', 'pending'].includes(state) && stallOf(problem);
    return stall
      ? draft(isRollback ? 'rollbackStalled' : 'stalled', {
          ...subject,
          since: stall.since,
          cause: { message: stall.message, brief: stall.brief },
        })
      : [];
  });

/**
 * Reports a pull request that is still open although its version has an objection.
 * A user must close it, because no step can once its promotion has ended.
 */
export const checkUnwantedMerges: Check = facts =>
  listReleases(facts)
    .filter(({ run }) => run)
    .flatMap(release => {
      const objection = objectionTo(facts, release.subject.promotionId);
      const [open] = findLeftOpen(facts, release.subject.freight);
      return objection && open
        ? draft('mergeUnwanted', {
            ...release.subject,
            since: objection.at,
            cause: { url: open.url, message: stopReason(objection) },
          })
        : [];
    });

export const checkPullRequests: Check = facts =>
  listOpenReleases(facts).flatMap(release => {
    const open = release.pullRequests;
    if (
      open.length === 0 ||
      facts.promotion?.abortRequestedBy ||
      objectionTo(facts, release.subject.promotionId)
    ) {
      return [];
    }
    // After a block has ended, the pull request stays a draft until the step runs
    // again. Until then, use the message of its `Blocked` condition.
    const block =
      facts.promotion?.progress?.mergeBlockers
        ?.map(it => it.message)
        .join(' ') ?? open.find(({ reason }) => reason === 'Blocked')?.message;
    const blocked = block
      ? draft('mergeBlocked', {
          ...release.subject,
          since: facts.promotion?.progress?.at,
          cause: { url: open[0].url, message: block },
          ...((findMissingRules(facts) || hasInvalidRule(facts)) && {
            needs: 'requester',
          }),
        })
      : [];
    const conflict = open.find(({ reason }) => reason === 'Conflict');
    if (block && !conflict) {
      return blocked;
    }
    const forPerson = open.find(awaitsPerson);
    const { url, message, target, lastTransitionAt } =
      conflict ?? forPerson ?? open[0];
    // While the forge fails or limits requests, only the step has a current message.
    const status = facts.forgeWaits?.find(it => it.target === target)?.message;
    const recovery = hasRecovered(facts)
      ? `${facts.name} has recovered since this rollback was requested. `
      : '';
    const overtaken =
      isOvertaken(release, facts) &&
      'Another commit has already set this version, and the targets run it';
    const purpose = release.isRollback
      ? `${recovery}The merge starts the rollback`
      : warningAbout(facts, release);
    const detail = forPerson
      ? [status, purpose].filter(Boolean).join(' ') || undefined
      : (status ?? message);
    const wait = draft(conflict ? 'mergeConflict' : 'waitingForMerge', {
      ...release.subject,
      since: conflict?.observedAt ?? lastTransitionAt,
      cause: {
        url,
        message: conflict ? overtaken || message : detail,
      },
      needs: forPerson ? 'owners' : 'nobody',
    });
    return [wait, blocked].flat();
  });

/**
 * Warns the user who merges of an objection that does not stop the promotion, such
 * as one that was known when it was requested.
 */
function warningAbout(facts: StageFacts, { subject }: Release) {
  const found = facts.objections?.find(
    it => it.promotion.id === subject.promotionId,
  );
  return found
    ? stopReason(found.objection)
    : objectionIn(facts, subject.freight)?.message;
}

/** Reports sync windows, and steps that wait for a person or a known time. */
export const checkExpectedWaits: Check = facts =>
  listOpenReleases(facts).flatMap(release => {
    const hasOwnFinding =
      release.pullRequests.length > 0 ||
      readServing(facts).canaries.length > 0 ||
      release.subject.freight.some(id => facts.awaitingApproval.includes(id));
    const wait = waitsOf(facts, release).find(
      ({ waitingFor, uses = '' }) =>
        !STEPS_THAT_WAIT_FOR_MERGE.includes(uses) &&
        (waitingFor !== 'person' || !hasOwnFinding),
    );
    return wait && !findBlocker(facts, release)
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
  if (awaitsParent(facts)) {
    return [{ message: AWAITS_PARENT }];
  }
  const blocker = findMissingRules(facts);
  if (!run) {
    return blocker
      ? [{ waitingFor: 'person', message: blocker.message }]
      : waitingSteps;
  }
  const wait =
    !promotion &&
    run.deploy === 'Progressing' &&
    findExpectedWait({
      stage: facts,
      freight: subject.freight,
      targets: targets.flatMap(({ state }) => state ?? []),
      conditions: conditions.filter(
        it =>
          !readServing(facts).canaries.some(
            ({ condition }) => condition === it,
          ),
      ),
    });
  return wait ? [wait] : [];
}

/**
 * Whether the version is inline in an Argo CD Application that has compared the
 * commit before its parent applied it. Once the release stalls, that is drift.
 */
export function awaitsParent(facts: StageFacts): boolean {
  const rollout = findDeployingRelease(facts);
  const drifted = driftedTargets(facts);
  return (
    rollout !== undefined &&
    !stallOf(rollout.problem) &&
    drifted.length > 0 &&
    drifted.every(({ report }) => isOverridden(report)) &&
    facts.desired
      .flatMap(({ fields }) => fields)
      .some(({ key = [] }) => /^spec\.sources?\./.test(key.join('.')))
  );
}
