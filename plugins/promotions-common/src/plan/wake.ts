import { isApprover, resolveApprovers } from '../decision';
import { isUnfinished, tasksOf, verificationEndsAt } from '../lifecycle';
import { isControlFlow, Requirement, Stage } from '../model';
import { compareInstants } from '../time/instant';
import { askInstants } from './asks';
import { PassContext } from './context';
import { gateOf, isOpen } from './gates';
import { graceInstants } from './rollback';
import { historyQuestions } from './targets';
import { Watched } from './watched';

/** How soon it is looked again whether it is known who belongs to what. */
const PEOPLE_AGAIN_MS = 30_000;
/** How soon it is looked again whether somebody is asked again. */
const MEMBERS_AGAIN_MS = 5 * 60_000;
/** How soon a repository is asked again that has not answered. */
const HISTORY_AGAIN_MS = 60_000;
/** How soon it is looked again where a gate asks when something was observed. */
const OBSERVED_AGAIN_MS = 60_000;

/** When a pipeline is to be looked at again. @public */
export interface Waking {
  /** ISO 8601; null: nothing happens by the passing of time alone. */
  wakeAt: string | null;
  /**
   * Where only a condition expires at `wakeAt`: when to look if its time is
   * extended before. Null: not on its own.
   */
  restsUntil?: string | null;
}

/**
 * The earliest instant at which a pass could find something to do without
 * anything else having happened: a decision that matters changes on its own, a
 * condition expires, an external system is to be asked again, people may be
 * known, or be asked, again, a verification has taken too long, a grace period
 * ends, or a repository is to be asked again.
 *
 * @internal
 */
export function waking(
  context: PassContext,
  watched: readonly Watched[],
): Waking {
  const instants = watched.flatMap(({ stage, decision }) => {
    const { verdict, nextChangeAt } = decision;
    if (isControlFlow(stage) && verdict === 'Eligible') {
      // It did not enter with the others of this pass.
      return [context.now.toISOString()];
    }
    return nextChangeAt ? [nextChangeAt] : [];
  });
  // What has expired was written as that.
  const expiries = context.snapshot.conditions.flatMap(
    ({ expiresAt }) => expiresAt ?? [],
  );
  const others = [
    ...instants,
    ...askInstants(context, watched),
    ...peopleInstants(context, watched),
    ...timeouts(context),
    ...graceInstants(context),
    ...historyInstants(context),
    ...observedInstants(context, watched),
  ];
  const first = (all: string[]) => all.sort(compareInstants)[0] ?? null;
  const restsUntil = first(others);
  const wakeAt = first([...others, ...expiries]);
  return wakeAt === restsUntil ? { wakeAt } : { wakeAt, restsUntil };
}

/** What is observed as before wakes nobody, but an expression may name the time. */
function observedInstants(
  { snapshot, now }: PassContext,
  watched: readonly Watched[],
): string[] {
  const isNamed = watched.some(({ stage, decision }) =>
    decision.requirements.some(({ id }) =>
      gateOf(snapshot, stage, 'expression', id)?.expression.includes(
        'observedAt',
      ),
    ),
  );
  return isNamed
    ? [new Date(now.getTime() + OBSERVED_AGAIN_MS).toISOString()]
    : [];
}

function historyInstants({ snapshot, now }: PassContext): string[] {
  return historyQuestions(snapshot).length > 0
    ? [new Date(now.getTime() + HISTORY_AGAIN_MS).toISOString()]
    : [];
}

/** When verifications that are under way have taken too long. */
function timeouts({ snapshot }: PassContext): string[] {
  const underWay = snapshot.runs.filter(run =>
    tasksOf(snapshot.tasks, run, 'verification').some(isUnfinished),
  );
  return underWay.flatMap(run => {
    const stage = snapshot.pipeline.stages.find(s => s.name === run.stage);
    return (stage && verificationEndsAt(stage, run)) ?? [];
  });
}

/**
 * Nobody tells when it is known again whom gates ask that something waits for,
 * nor when somebody is asked again whose approval does not count meanwhile.
 */
function peopleInstants(
  context: PassContext,
  watched: readonly Watched[],
): string[] {
  const { people } = context.snapshot;
  const after = (ms: number) => [
    new Date(context.now.getTime() + ms).toISOString(),
  ];
  if (people.unavailable !== undefined) {
    const waits = watched.some(({ decision }) =>
      decision.requirements.some(
        asked => isOpen(asked) && (asked.approval?.from.length ?? 0) > 0,
      ),
    );
    return waits ? after(PEOPLE_AGAIN_MS) : [];
  }
  const mayCount = watched.some(({ stage, decision }) =>
    decision.requirements.some(
      asked => isOpen(asked) && hasStrangers(context, stage, asked),
    ),
  );
  return mayCount ? after(MEMBERS_AGAIN_MS) : [];
}

/** Whether somebody has approved it whom the gate does not ask now. */
function hasStrangers(
  { snapshot }: PassContext,
  stage: Stage,
  { id, approval }: Requirement,
): boolean {
  if (!approval?.ignored.length) {
    return false;
  }
  const gate = gateOf(snapshot, stage, 'approval', id);
  const approvers = gate && resolveApprovers(gate.from, snapshot.people);
  return approval.ignored.some(
    ({ by, decision }) =>
      decision === 'approve' && approvers && !isApprover(approvers, by),
  );
}
