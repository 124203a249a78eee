import { ReleaseState } from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/engine';
import { ForgeDeploymentState } from '@promotions/backstage-plugin-promotions-node';
import { Report } from '../../database/forges/ReportStore';

/** Omits reasons and user names, because the repository may be public. */
export interface Wanted {
  state: ForgeDeploymentState;
  /** Text that follows the version in the description. */
  words: string;
}

const RUNNING: Wanted = { state: 'running', words: 'is being promoted' };
export const SUCCESS: Wanted = { state: 'success', words: 'was promoted' };

const WANTED: Record<ReleaseState, Wanted> = {
  Waiting: RUNNING,
  Promoting: RUNNING,
  Deploying: RUNNING,
  Verifying: RUNNING,
  Finishing: RUNNING,
  Succeeded: SUCCESS,
  Failed: { state: 'failure', words: 'failed' },
  Aborted: { state: 'canceled', words: 'was aborted' },
  Superseded: { state: 'canceled', words: 'was superseded' },
  RolledBack: { state: 'inactive', words: 'was rolled back' },
};

/**
 * Returns the state that the forge should show for a promotion, or undefined if
 * it is no longer known.
 */
export function wantedOf(
  { promotion, rollback, progress, subject: _subject, ...followed }: Report,
  isCurrent: boolean,
): Wanted | undefined {
  const archived = progress.told === 'success' ? SUCCESS : undefined;
  // Ignore the rollback, so that a failure remains a failure.
  const wanted = promotion
    ? WANTED[releaseOutcome({ promotion, ...followed }).state]
    : archived;
  if (wanted !== SUCCESS || isCurrent) {
    return wanted;
  }
  return rollback
    ? WANTED.RolledBack
    : { state: 'inactive', words: 'was replaced' };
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
