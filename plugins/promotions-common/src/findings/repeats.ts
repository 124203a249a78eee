import { Condition, Finding, isInGroup, needsAttention } from '../model';

/** Whether a finding's cause is the message of a condition. Of several conditions, it has that of the first. */
export function quotesCondition(
  { kind, cause }: Finding,
  {
    type,
    target,
    status,
  }: Pick<Condition, 'type' | 'target'> & Partial<Pick<Condition, 'status'>>,
): boolean {
  const first =
    kind === 'drifted' ? { type: 'Drifted', target } : cause.conditions?.at(0);
  // While a deployment waits for a check, `Deployed` has that check's message.
  const isWaiting =
    kind !== 'drifted' && type === 'Deployed' && status === 'Unknown';
  return (
    cause.message !== undefined &&
    first !== undefined &&
    (isWaiting
      ? (target ?? first.target) === first.target
      : first.type === type && first.target === target)
  );
}

/** Prepares the findings of a stage for one list, which has each cause and action once. */
export function omitRepeats<F extends Finding>(findings: readonly F[]): F[] {
  return findings.map((finding, index) => {
    const earlier = findings.slice(0, index);
    // A list shows no actions for a detail, or for ordinary waiting.
    const advised = earlier
      .filter(it => !it.detailOf && needsAttention(it))
      .flatMap(it => it.actions);
    const { kind, title, cause } = finding;
    const isRepeated =
      // The text of `awaitRollback` already states when the rollback is due.
      (kind === 'rollbackDue' &&
        advised.some(it => it.kind === 'awaitRollback')) ||
      earlier.some(it => hasSameCause(it, finding));
    return {
      ...finding,
      ...(isRepeated &&
        !cause.by && {
          cause: { ...cause, message: undefined, brief: undefined },
          summary: title,
        }),
      actions: finding.actions.filter(
        ({ text }) => !advised.some(it => it.text === text),
      ),
    };
  });
}

function hasSameCause(earlier: Finding, later: Finding): boolean {
  const { workload, conditions, message } = later.cause;
  const condition = conditions?.at(0);
  // A run that waits for a failing check has stored that check's message.
  const isRunAndCheck =
    earlier.cause.conditions !== undefined &&
    (later.kind === 'deploying' ||
      (later.detailOf === earlier.kind && isInGroup(later, 'run')));
  return (
    earlier.cause.message !== undefined &&
    (earlier.cause.message === message ||
      (workload !== undefined && workload === earlier.cause.workload) ||
      (condition !== undefined && quotesCondition(earlier, condition)) ||
      isRunAndCheck)
  );
}
