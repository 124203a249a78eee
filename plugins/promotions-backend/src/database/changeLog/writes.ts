import {
  ChangeLogEntry,
  Decision,
  StepCommit,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  APPROVAL_STEP,
  FULL_COMMIT_HASH,
  GIT_STEP,
  stepCommits,
  STEPS_THAT_WAIT_FOR_MERGE,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';

export type Clearance = Required<
  Pick<ChangeLogEntry, 'approvals' | 'overrides'>
>;

/** Returns the approvals, overrides and clearings that a decision relied on. */
export function clearanceOf(decision: Decision): Clearance {
  const requirements = [decision, ...(decision.with ?? [])].flatMap(
    member => member.requirements,
  );
  return {
    approvals: distinct(
      requirements
        .flatMap(({ approval }) => approval?.approvals ?? [])
        .map(({ gate, by, comment }) => ({ gate, by, comment })),
    ),
    overrides: distinct(
      requirements.flatMap(({ id: gate, status, override, details }) => {
        const given = override ?? (details?.clearing as typeof override);
        return status === 'Overridden' && given
          ? { gate, by: given.by, reason: given.reason }
          : [];
      }),
    ),
  };
}

/** Returns the approvals that `wait-for-approval` steps received. */
export function stepApprovers(steps: StepRecord[]): Clearance['approvals'] {
  return steps
    .filter(({ uses }) => uses === APPROVAL_STEP)
    .flatMap(({ id: gate, output }) =>
      ((output?.approvedBy ?? []) as string[]).map(by => ({ gate, by })),
    );
}

/** Returns the pull requests that a user merged while a gate blocked them. */
export function blockedMerges(steps: StepRecord[]) {
  return steps.flatMap(({ uses, output }) =>
    STEPS_THAT_WAIT_FOR_MERGE.includes(uses) &&
    output?.blockedBy &&
    output.commit
      ? {
          url: output.url as string,
          by: output.mergedBy as string | undefined,
          gates: output.blockedBy as string[],
        }
      : [],
  );
}

/** Returns the writes that landed, except those of an earlier promotion. */
export function ownWrites(steps: StepRecord[]) {
  return writesOf(steps).filter(
    ({ step, result }) => result === 'landed' && !step.reusedFrom,
  );
}

export function ownCommits(steps: StepRecord[]): StepCommit[] {
  const reported = stepCommits(steps);
  return ownWrites(steps).flatMap(write => {
    const { step, revision: commit = '', repository, branch } = write;
    const url = reported.find(each => each.commit === commit)?.url;
    // A tag names an existing commit.
    const isCommit =
      step.uses !== GIT_STEP.tag && FULL_COMMIT_HASH.test(commit);
    return isCommit && (repository ?? branch)
      ? { commit, repository, branch, url }
      : [];
  });
}

/**
 * Returns the commits whose push was interrupted. The Git host may have accepted
 * them.
 */
export function interruptedCommits(steps: StepRecord[]): StepCommit[] {
  return writesOf(steps)
    .filter(
      ({ step, result }) =>
        result === 'unknown' &&
        step.uses === GIT_STEP.push &&
        (step.state === 'Running' || step.state === 'Aborted'),
    )
    .flatMap(({ step: push }) =>
      stepCommits(
        steps.filter(
          ({ uses, index, target }) =>
            uses === GIT_STEP.commit &&
            index < push.index &&
            target === push.target,
        ),
      ).slice(-1),
    );
}

/** Keeps the last of the items that have the same key. */
export function distinct<T>(
  items: T[],
  keyOf: (item: T) => string = JSON.stringify,
): T[] {
  return [...new Map(items.map(item => [keyOf(item), item])).values()];
}
