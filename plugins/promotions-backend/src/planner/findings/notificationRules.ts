import {
  MIN_ALERT_DELAY_MS,
  compareInstants,
  toMillis,
  FINDINGS,
  isInGroup,
  outsideChangeIn,
  Draft,
  namesCheck,
  detailsOf,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { releaseBehind } from './incidentKeys';

const MAX_GIT_WAIT_MS = 3_000;

export interface NotificationContext {
  facts: StageFacts;
  findings: Draft[];
  /** Findings from before this time are recorded without a notification. */
  upgradedAt?: string;
  /** When this backend started. */
  upSince?: string;
  /** Whether git is being read for the changes around a failure. */
  isReadingChanges?: boolean;
  now: Date;
}

/**
 * Whether a finding is notified. A rollback is notified although it needs no
 * action, so that the other owners learn of it. Findings for approvers are
 * excluded, because each wait for an approval has its own incident.
 */
export function isNotifiable(finding: Draft): boolean {
  return (
    FINDINGS[finding.kind].notification !== null &&
    finding.needs !== 'approvers' &&
    (finding.needs !== 'nobody' || finding.kind === 'rolledBack')
  );
}

/** Returns the time until which a new finding waits for its incident, if it must wait. */
export function findDueTime(
  finding: Draft,
  context: NotificationContext,
): number | undefined {
  const { facts, upSince, isReadingChanges, now } = context;
  const at = now.toISOString();
  // After a restart, a delayed finding must be observed for the minimum delay
  // again. Canary findings are exempt, because Argo CD measures their duration.
  const observedUntil = upSince ? toMillis(upSince) + MIN_ALERT_DELAY_MS : 0;
  const hasDelay =
    !isInGroup(finding, 'canary') &&
    (finding.dueAt ?? 0) > toMillis(finding.since ?? at);
  if (
    hasDelay &&
    observedUntil > now.getTime() &&
    !isFromBeforeUpgrade(finding, context)
  ) {
    return observedUntil;
  }
  // Wait briefly for git, so that the notification can name the last change.
  const readUntil = findNoticedAt(finding, facts, at) + MAX_GIT_WAIT_MS;
  const awaitsGit = isReadingChanges && FINDINGS[finding.kind].failure;
  return awaitsGit && readUntil > now.getTime() ? readUntil : undefined;
}

/**
 * Whether a finding gets no incident until something else has ended.
 *
 * @param isDown - whether the stage has an open incident for its downtime
 */
export function isDeferred(
  finding: Draft,
  facts: StageFacts,
  isDown: boolean,
): boolean {
  const { notification } = FINDINGS[finding.kind];
  return (
    // Wait until the promotion ends: only then is it known which version the change replaced.
    (notification === 'changed-outside' && isPastPullRequest(facts)) ||
    // A stall during an outage is notified only if it continues after the outage.
    (notification === 'stage-stalled' && finding.detailOf === 'outage') ||
    // Its notification would replace the alarm of the failure, which must stay
    // until the checks pass again.
    (finding.kind === 'healthUnknown' && isDown)
  );
}

/** Whether a finding's incident is recorded without a notification. */
export function isSilent(finding: Draft, context: NotificationContext) {
  const { facts, findings } = context;
  const { notification } = FINDINGS[finding.kind];
  // In a stage that is not final, a loss of health outside a release is shown, but not notified.
  const isShownOnly =
    notification === 'stage-unhealthy' &&
    !facts.isFinal &&
    (finding.promotionId ?? finding.runId) === undefined;
  const isCovered = findings.some(
    it => it.needs !== 'nobody' && detailsOf(it, findings).includes(finding),
  );
  // Checks that a user has aborted are no failure to report.
  const isAborted =
    notification === 'stage-failed' &&
    releaseBehind(finding, facts)?.run?.abortedBy !== undefined;
  return (
    isFromBeforeUpgrade(finding, context) ||
    isShownOnly ||
    isCovered ||
    isAborted
  );
}

function isFromBeforeUpgrade(
  finding: Draft,
  { facts, upgradedAt }: NotificationContext,
): boolean {
  return (
    upgradedAt !== undefined &&
    [finding.since, releaseBehind(finding, facts)?.since].every(
      since => compareInstants(since ?? upgradedAt, upgradedAt) <= 0,
    )
  );
}

/**
 * Whether the running promotion's pull request has been merged or closed. Git
 * can show the merge before the promotion has seen it.
 */
function isPastPullRequest(facts: StageFacts): boolean {
  const { promotion, conditions } = facts;
  const merged = outsideChangeIn(facts)?.change.changeRequest;
  return conditions.some(
    ({ type, status, observedAt, url }) =>
      type === 'PullRequestOpen' &&
      (status === 'False' || (merged && url?.endsWith(`/${merged}`))) &&
      observedAt > (promotion?.startedAt ?? observedAt),
  );
}

/**
 * Returns when Promotions noticed the finding. That can be later than `since`,
 * because a controller can date a failure some seconds before a check sees it.
 */
function findNoticedAt(
  finding: Draft,
  { conditions }: StageFacts,
  now: string,
): number {
  const { since, dueAt = 0 } = finding;
  const seen = conditions.filter(it => namesCheck(finding, it));
  return Math.max(
    dueAt,
    toMillis(since ?? now),
    ...seen.map(it => toMillis(it.lastTransitionAt)),
  );
}
