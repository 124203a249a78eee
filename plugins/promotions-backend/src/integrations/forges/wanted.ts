import { ReleaseState } from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/engine';
import { ForgeDeploymentState } from '@promotions/backstage-plugin-promotions-node';
import { Report } from '../../database/forges/ReportStore';

/** Reasons and people stay in Backstage: a repository may be public. */
export interface Wanted {
  state: ForgeDeploymentState;
  /** What follows the version in the description. */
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

/** What the forge is to show of a promotion; nothing where nobody knows any more. */
export function wantedOf(
  { promotion, rollback, progress, subject: _subject, ...followed }: Report,
  isCurrent: boolean,
): Wanted | undefined {
  const archived = progress.told === 'success' ? SUCCESS : undefined;
  // Without the rollback: what has failed stays a failure.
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

/** Of the reports of a stage, oldest first, those that brought what is current. */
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
