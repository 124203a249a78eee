import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isAtRest,
  KnownFinding,
} from '@promotions/backstage-plugin-promotions-common/pages';

/**
 * Whether a problem needs a person, or a health check already fails. A problem
 * of an origin does not count, because the stage can still take its versions.
 * Neither does a version that has not run, whose Promote button must stay.
 */
export function hasIncident(stage: BoardStage): boolean {
  return findingsOf(stage).some(
    ({ kind, tone, detailOf, cause }) =>
      !detailOf &&
      cause.origin === undefined &&
      kind !== 'unproven' &&
      (tone === 'danger' || tone === 'warning' || kind === 'notHealthyYet'),
  );
}

/** Returns the findings that the card of an incident names after the first. */
export function furtherFindings(stage: BoardStage): KnownFinding[] {
  // Omit a finding that an earlier one explains (`detailOf`), except for a
  // rollback in progress, which is the remedy, and paused automation, which
  // outlasts the problem.
  const isNews = ({ kind, detailOf }: KnownFinding) =>
    !detailOf ||
    kind === 'paused' ||
    (kind === 'rollingBack' &&
      detailOf !== 'rollbackStalled' &&
      detailOf !== 'rollbackPaused');
  return findingsOf(stage)
    .slice(1)
    .filter(it => !isAtRest(it) && isNews(it));
}
