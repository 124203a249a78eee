import { mainOrigins } from '../../versions';
import {
  FreightWithStatus,
  HeldVersions,
  OriginReport,
  Stage,
  TargetReport,
  TargetState,
} from '../../model';
import {
  allReports,
  findApplied,
  findOriginReport,
  reportAbout,
} from '../../serving';

function deployedBy({ phase, freight, running }: TargetReport) {
  return phase === 'Succeeded' ? freight : running;
}

/** Returns the report that shows the target's drift, if any. */
export function driftOf(target: TargetState): TargetReport | undefined {
  return target.drift
    ? (target.reports?.find(({ drift }) => drift) ?? target)
    : undefined;
}

/** Returns the report of a target that had received the freight, and runs something else. */
export function reportExpecting(
  target: TargetState | undefined,
  freight: string,
): TargetReport | undefined {
  return target && allReports(target).find(it => it.expected === freight);
}

/** The freight or the value that runs according to a report. */
export function versionReported(report: TargetReport): HeldVersions {
  const freight = deployedBy(report);
  return freight
    ? { freight: [freight] }
    : { freight: [], value: report.value };
}

/**
 * Clears the drift of freight that has since been promoted, and no longer
 * expects freight that has been replaced. Returns the same object if nothing changes.
 */
export function withoutDrift(
  target: TargetState,
  isPromoted: (freight: string) => boolean,
  mayBeExpected = isPromoted,
): TargetState {
  const settle = <Report extends TargetReport>(report: Report): Report => {
    const { drift, freight, expected } = report;
    const isSettled = drift && freight !== undefined && isPromoted(freight);
    const isObsolete = expected !== undefined && !mayBeExpected(expected);
    return isSettled || isObsolete
      ? { ...report, drift: drift && !isSettled, expected: undefined }
      : report;
  };
  const { reports } = target;
  if (!reports) {
    return settle(target);
  }
  const newest = target.expected === undefined ? target : settle(target);
  return newest.expected !== target.expected ||
    reports.some(report => settle(report) !== report)
    ? withReports(newest, reports.map(settle))
    : target;
}

interface ReportOptions {
  stage: Stage;
  freight: FreightWithStatus[];
  /** The previous state. */
  known: TargetState | undefined;
  report: TargetState;
  /** Unset for an unresolved revision. */
  origin: string | undefined;
}

/**
 * Applies a report to a target's state. Reports for other origins are kept, and
 * an unresolved revision keeps all of them.
 *
 * @returns Undefined if a newer report exists.
 */
export function withReport(options: ReportOptions): TargetState | undefined {
  const { stage, known, origin } = options;
  const report = completeReport(options);
  const requested = mainOrigins(stage.freight);
  const isOlder = known !== undefined && isOutdated(known, report);
  if (requested.length < 2 && origin !== undefined) {
    if (!isOlder) {
      return report;
    }
    // A late report is dropped, unless the newer one is still unresolved: that one
    // names no version yet, so it does not replace the late report's version.
    if (known.freight !== undefined || known.drift) {
      return undefined;
    }
  }
  const before = known ? reportsOf(known, options.freight) : [];
  const same = before.find(item => item.origin === origin);
  const newest = origin === undefined ? known : same;
  if (newest && isOutdated(newest, report)) {
    return undefined;
  }
  const { stage: _stage, target: _target, reports: _none, ...fields } = report;
  const reports = [
    ...before.filter(item => item.origin !== origin),
    ...(origin === undefined ? [] : [{ ...fields, origin }]),
  ].filter(item => requested.includes(item.origin));
  return withReports(isOlder ? known : report, reports);
}

/** Completes a report with the facts that only the earlier reports have. */
function completeReport(options: ReportOptions): TargetState {
  const { known } = options;
  const {
    running: _running,
    failedSince: _since,
    changes: _changes,
    firstSighting: _first,
    ...reported
  } = options.report;
  return {
    ...reported,
    ...findStillRunning(options),
    ...findFailureStart(options),
    // When the deployment tool restores the previous version, its report does not
    // say what had failed. Keep the message of the failure.
    ...(reported.diagnosis?.restored &&
      known?.phase === 'Failed' && { message: known.message }),
  };
}

/** Finds the versions that a deployment has not replaced, because it has not succeeded. */
function findStillRunning(options: ReportOptions): Partial<TargetReport> {
  const { known, origin, freight } = options;
  const { phase, unhealthySince, diagnosis } = options.report;
  if (!known || phase === 'Succeeded') {
    return {};
  }
  const before = { ...known, reports: reportsOf(known, freight) };
  const last = findOriginReport(before, origin);
  const running = last && deployedBy(last);
  const lastApplied =
    unhealthySince || diagnosis?.restored
      ? undefined
      : findApplied(before, origin).freight;
  return {
    ...(running !== undefined && { running }),
    ...(lastApplied &&
      lastApplied !== running && { diagnosis: { ...diagnosis, lastApplied } }),
  };
}

/**
 * Carries the start time of a failure over from the earlier report. On a shared branch,
 * every commit repeats the failure report, which must not reset that time.
 */
function findFailureStart(options: ReportOptions): Partial<TargetReport> {
  const { known, report } = options;
  const earlier = known && reportAbout(known, report.freight ?? '');
  if (report.unhealthySince) {
    return { unhealthySince: earlier?.unhealthySince ?? report.unhealthySince };
  }
  if (report.phase === 'Succeeded') {
    return {};
  }
  const failedSince =
    earlier?.failedSince ?? (report.phase === 'Failed' && report.receivedAt);
  return failedSince ? { failedSince } : {};
}

/**
 * Whether the report is older than the stored one. If the timestamps are equal,
 * a final phase wins over `Started`, and then the one that was received later.
 */
function isOutdated(known: TargetReport, report: TargetReport): boolean {
  return (
    known.at > report.at ||
    (known.at === report.at &&
      known.receivedAt > report.receivedAt &&
      (known.phase !== 'Started' || report.phase === 'Started')) ||
    (known.at === report.at &&
      report.phase === 'Started' &&
      // A success that changed nothing can be stored as `Started`. It must not hide the real
      // start, which can follow within the same second.
      !(known.phase === 'Started' && known.diagnosis?.announcesChanges) &&
      known.revision === report.revision &&
      // A revision that was unresolved may be resolved now.
      known.freight === report.freight &&
      known.drift === report.drift)
  );
}

/** Reports by origin, also for a stage that had only one origin until now. */
function reportsOf(
  known: TargetState,
  freight: FreightWithStatus[],
): OriginReport[] {
  if (known.reports) {
    return known.reports;
  }
  const origin = freight.find(({ id }) => id === known.freight)?.origin;
  const {
    stage: _stage,
    target: _target,
    reports: _none,
    changes: _changes,
    firstSighting: _first,
    ...fields
  } = known;
  return origin === undefined ? [] : [{ ...fields, origin }];
}

function withReports(target: TargetState, all: OriginReport[]): TargetState {
  const { reports: _before, ...newest } = target;
  if (all.length === 0) {
    return newest;
  }
  return {
    ...newest,
    reports: [...all].sort((a, b) => (a.origin < b.origin ? -1 : 1)),
    // An unknown revision has no origin.
    drift:
      (target.freight === undefined && target.drift) ||
      all.some(({ drift }) => drift),
  };
}
