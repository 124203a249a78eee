import { instantName } from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { StageRun } from '../../model';
import { reportAbout } from '../../serving';
import { evaluateDeploy } from './deploy';
import { hasPassed } from './phase';
import { DeployOutcome } from './DeployOutcome';

/** Longer than the interval at which Argo CD polls git by default. */
const REPORT_TIMEOUT_MS = 5 * 60_000;

/** Returns the ID of the promotion that the run's current round belongs to. */
export function promotionOfRun(run: StageRun): string | undefined {
  return run.redeployment?.promotionId ?? run.promotionId;
}

/** When a redeployment stops waiting for new reports, if it is deploying. */
export function reportDeadline(run: StageRun): string | undefined {
  return run.redeployment &&
    run.state === 'Progressing' &&
    !hasPassed(run.deploy)
    ? toInstant(toMillis(run.redeployment.at) + REPORT_TIMEOUT_MS)
    : undefined;
}

/**
 * Evaluates the deploy phase of a run. After a redeployment, earlier reports and
 * health checks describe the previous deployment. They count again after the
 * deadline, because not every tool reports the same version twice.
 */
export function evaluateRunDeploy(
  run: StageRun,
  facts: Omit<Parameters<typeof evaluateDeploy>[0], 'freight' | 'since'>,
  now: string,
): DeployOutcome {
  const { freight, redeployment } = run;
  const deadline = reportDeadline(run);
  if (!redeployment || !deadline || now >= deadline) {
    const outcome = evaluateDeploy({ ...facts, freight, since: run.startedAt });
    return redeployment ? { ...outcome, since: now } : outcome;
  }
  const targets = facts.targets.filter(state => {
    const report = reportAbout(state, freight);
    return (
      !report ||
      report.receivedAt >= redeployment.startedAt ||
      (report.phase !== 'Failed' && !redeployment.expectsReport)
    );
  });
  const since = redeployment.at;
  const outcome = evaluateDeploy({ ...facts, targets, freight, since });
  return outcome.state === 'Progressing' &&
    targets.length < facts.targets.length
    ? {
        ...outcome,
        message: `${
          outcome.message
        } Waiting for new reports until ${instantName(deadline)}.`,
      }
    : outcome;
}
