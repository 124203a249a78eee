import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { isSuperseded } from '../../planner/pass/deployments/unresolved';
import {
  lookupFor,
  lookupKey,
} from '../../planner/pass/deployments/resolveRevision';
import { Resolution, StoredReport } from '../../database/Store';
import { CommitFields } from '../../execution/desiredState/DesiredStateObserver';
import { HistorySearch } from './HistorySearch';
import { RevisionMatcher } from './RevisionMatcher';
import { EngineSnapshot } from '../../engine/administration/rules';

/** How long a report waits for git before it is deferred. */
const MAX_WAIT_MS = 2_000;
/** A deferred report is retried after half its age, within these limits. */
const RETRY_MS = { min: 5_000, max: 5 * 60_000 };
const MAX_AGE_MS = 24 * 3_600_000;

/** A report, and what is known about it so far. */
export interface ReadReport {
  report: StoredReport;
  /** Absent if no revision is selected. */
  event?: PendingEvent;
  /** Whether git has not responded in time. */
  isPending?: boolean;
}

/** Whether the report is new, or its retry is due. */
export function isDue({ retryAt }: StoredReport, now: Date): boolean {
  return !retryAt || retryAt <= now.toISOString();
}

/** Picks the revision of a report that has several candidates. */
export async function selectRevision(
  matcher: RevisionMatcher,
  report: StoredReport,
): Promise<ReadReport> {
  const { pipelineId, event, candidates } = report;
  if (!candidates) {
    return { report, event };
  }
  const place = { pipelineId, stage: event.stage, target: event.target };
  const { selected, isPending } = await matcher.match(place, candidates);
  return selected.length > 0
    ? { report, event: { ...event, ...selected[0] } }
    : { report, isPending };
}

/** Adds to each event what its commit contains, unless a promotion recorded it. */
export async function readCommits(
  commits: Pick<HistorySearch, 'read' | 'request'>,
  snapshot: EngineSnapshot,
  reports: ReadReport[],
  now: Date,
): Promise<ReadReport[]> {
  const unread = { ...snapshot, readings: undefined };
  const lookups = reports.map(({ event }) => event && lookupFor(unread, event));
  const lookupsOf = (isDeferred: boolean) =>
    lookups.flatMap((it, n) =>
      it &&
      isDue(reports[n].report, now) &&
      !!reports[n].report.retryAt === isDeferred
        ? it
        : [],
    );
  // Deferred reports delay no others.
  void commits.request(
    snapshot.pipelineId,
    lookupsOf(true).filter(it => !snapshot.readings?.[lookupKey(it)]),
  );
  const { readings } = await commits.read(
    snapshot,
    lookupsOf(false),
    MAX_WAIT_MS,
  );
  return reports.map((it, n) => {
    const lookup = lookups[n];
    if (!lookup || !it.event) {
      return it;
    }
    const found = readings?.[lookupKey(lookup)] as CommitFields | undefined;
    if (!found) {
      return { ...it, isPending: true };
    }
    const { freight: _, ...reading } = found;
    return { ...it, event: { ...it.event, reading } };
  });
}

/**
 * Decides what becomes of a report. The first time that its commit cannot be
 * read, the engine gets it unresolved, so that the stage shows it.
 */
export function resolutionOf(
  { report, event, isPending }: ReadReport,
  now: Date,
  snapshot?: EngineSnapshot,
): Resolution | [] {
  const age = now.getTime() - Date.parse(report.event.receivedAt);
  const delay = Math.min(RETRY_MS.max, Math.max(RETRY_MS.min, age / 2));
  const retryAt = isPending
    ? new Date(now.getTime() + delay).toISOString()
    : undefined;
  if (!event && !isPending) {
    return { report, isUnmatched: true };
  }
  if (!report.retryAt) {
    return { report, event, retryAt };
  }
  if (!isPending) {
    return { report, event: event && { ...event, isRetry: true } };
  }
  if (snapshot && isSuperseded(snapshot, report.event, age)) {
    return { report, outcome: 'The reported commit could not be read.' };
  }
  if (age > MAX_AGE_MS) {
    return { report, event: { ...report.event, isExpired: true } };
  }
  return isDue(report, now) ? { report, retryAt } : [];
}
