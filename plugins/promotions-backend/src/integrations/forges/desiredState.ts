import { ReleaseState } from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/internal';
import { ForgeDeploymentState } from '@promotions/backstage-plugin-promotions-node';
import { Report } from '../../database/forges/ReportStore';

/** Omits reasons and user names, because the repository may be public. */
export interface DesiredState {
  state: ForgeDeploymentState;
  /** Text that follows the version in the description. */
  suffix: string;
  /** Replaces `suffix` after "Rollback to <version>". */
  rollbackSuffix?: string;
}

const RUNNING: DesiredState = {
  state: 'running',
  suffix: 'is being promoted',
  rollbackSuffix: 'is in progress',
};
export const SUCCESS: DesiredState = {
  state: 'success',
  suffix: 'was promoted',
  rollbackSuffix: 'succeeded',
};

const DESIRED_STATES: Record<ReleaseState, DesiredState> = {
  Waiting: RUNNING,
  Promoting: RUNNING,
  Deploying: RUNNING,
  Verifying: RUNNING,
  Finishing: RUNNING,
  Succeeded: SUCCESS,
  Failed: { state: 'failure', suffix: 'failed' },
  Aborted: { state: 'canceled', suffix: 'was aborted' },
  Superseded: { state: 'canceled', suffix: 'was superseded' },
  RolledBack: { state: 'inactive', suffix: 'was rolled back' },
};

/**
 * Returns the state that the forge should show for a promotion, or undefined if
 * it is no longer known.
 */
export function desiredStateOf(
  { promotion, rollback, progress, subject: _subject, ...followed }: Report,
  isCurrent: boolean,
): DesiredState | undefined {
  const archived = progress.told === 'success' ? SUCCESS : undefined;
  // Compute the outcome without the rollback, so that a failed release that was
  // rolled back is still shown as failed.
  const desired = promotion
    ? DESIRED_STATES[releaseOutcome({ promotion, ...followed }).state]
    : archived;
  if (desired !== SUCCESS || (isCurrent && !rollback)) {
    return desired;
  }
  return rollback
    ? DESIRED_STATES.RolledBack
    : { state: 'inactive', suffix: 'was replaced' };
}

/**
 * Returns the reports that deployed the stage's current freight. Expects them
 * oldest first.
 */
export function currentOf(reports: Report[], freight: string[]): Set<Report> {
  const latest = new Map(
    reports
      .filter(({ promotion }) => !promotion || promotion.phase === 'Succeeded')
      .map(({ subject }) => [subject.freight, subject.promotionId]),
  );
  return new Set(
    reports.filter(
      ({ subject }) =>
        freight.includes(subject.freight) &&
        latest.get(subject.freight) === subject.promotionId,
    ),
  );
}
