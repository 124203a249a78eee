import {
  failedState,
  presentPhase,
  nameOf as taskName,
  listReleases,
  failureCause,
  formatList,
  parenthetical,
  unpromotedInGit,
  Check,
  currentIds,
  Draft,
  draft,
  StageFacts,
  heldName,
  hasInitialMismatch,
  readServing,
  StageServing,
  describeUnreached,
  listUnreachedTargets,
  objectionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { describeWithoutVersion } from './external';

const IN_PROGRESS = {
  deploy: 'deploying',
  verification: 'verifying',
  promotionTasks: 'finishing',
} as const;

/** Reports the deployments, verifications and tasks that run or have failed. */
export const checkRuns: Check = facts =>
  listReleases(facts).flatMap(({ subject, run, state, since, isRollback }) => {
    if (run && state === 'open') {
      const phase = presentPhase(run);
      const kind =
        isRollback && phase === 'deploy' ? 'rollingBack' : IN_PROGRESS[phase];
      return draft(kind, {
        ...subject,
        since,
        cause: { message: run.message },
      });
    }
    if (run?.state !== 'Failed') {
      return [];
    }
    const kind = failedState(run);
    const failure =
      kind === 'deployFailed'
        ? targetFailure(facts)
        : taskFailure(facts, run, { blocking: true });
    return draft(kind, {
      ...subject,
      since: run.finishedAt,
      cause: { message: failure ?? run.message },
    });
  });

/** Describes a stage whose version has no other finding. */
export function atRest(facts: StageFacts): Draft {
  const { controlFlow, current, runs, missingEvidence: missing } = facts;
  if (controlFlow) {
    return draft('passesOn');
  }
  if (current.length === 0 && facts.external) {
    return describeWithoutVersion(facts);
  }
  if (current.length === 0) {
    return draft(unpromotedInGit(facts) ? 'notPromoted' : 'empty');
  }
  const adopted = current.filter(it => it.adoptedFrom);
  if (adopted.length > 0) {
    const freight = adopted.map(it => it.freight);
    const message =
      objectionIn(facts, freight)?.message ?? 'It is not verified';
    return draft('adopted', {
      freight,
      since: adopted[0].since,
      cause: { message },
    });
  }
  const run = runs.at(0);
  const warning = run && taskFailure(facts, run, { blocking: false });
  const serving = readServing(facts);
  const unreached =
    run?.state === 'Succeeded' ? listUnreachedTargets(serving) : [];
  const notes = [
    unreached.length > 0 && describeUnreached(unreached),
    // Skip the message for an idle stage, because `describeServing` already says "scaled to zero".
    missing &&
      (missing.gap !== 'idle' || missing.isStarting) &&
      missing.message.replace(/\.$/, ''),
    ...describeServing(facts, serving),
    facts.unrestored,
    warning && `${warning}, which is only a warning`,
  ];
  const isGreen =
    serving.agreement === 'settled' &&
    !serving.unconfirmed &&
    !(run && hasInitialMismatch(facts, run)) &&
    !facts.unrestored &&
    !missing;
  const known =
    missing?.gap === 'unwatched' && facts.isOnlyGit ? 'committed' : 'running';
  return draft(
    run?.verification === 'Succeeded' && !missing ? 'verified' : known,
    {
      freight: currentIds(facts),
      since: run?.finishedAt,
      ...(!isGreen && { tone: 'neutral' }),
      cause: { message: notes.filter(Boolean).join('; ') || undefined },
    },
  );
}

function describeServing(facts: StageFacts, serving: StageServing) {
  const { agreement, leftovers, unconfirmed, targets = [] } = serving;
  const verb = leftovers.length > 1 ? 'are' : 'is';
  return [
    facts.runs.some(it => hasInitialMismatch(facts, it)) &&
      formatList(targets.map(it => `${it.name} has ${heldName(facts, it)}`)),
    leftovers.length > 0 &&
      serving.facts.every(it => it.outdatedLeftovers.length === 0) &&
      `${formatList(leftovers)} ${verb} left over, and not in git`,
    agreement === 'idle' &&
      `scaled to zero${
        facts.runs.some(it => it.recovery) ? ' after its pods failed' : ''
      }`,
    unconfirmed && 'no running image confirms it',
    agreement === 'settled' &&
      serving.facts.some(it => it.isOutOfSync && !it.isIdle) &&
      'a workload is OutOfSync',
  ];
}

function targetFailure({ targets }: StageFacts): string | undefined {
  const failed = targets.find(
    ({ state }) => state?.phase === 'Failed' || state?.diagnosis?.restored,
  );
  const message = failed?.state?.message;
  return failed && targets.length > 1
    ? `${failed.name} failed${parenthetical(message)}`
    : message;
}

function taskFailure(
  { tasks }: StageFacts,
  run: StageRun,
  { blocking }: { blocking: boolean },
): string | undefined {
  const failed = tasks.filter(
    it =>
      it.runId === run.id &&
      it.round === run.round &&
      it.state === 'Failed' &&
      it.blocking === blocking,
  );
  const cause = parenthetical(failureCause(failed.at(0) ?? {}));
  return failed.length > 0
    ? `${formatList(failed.map(taskName))} failed${cause}`
    : undefined;
}
