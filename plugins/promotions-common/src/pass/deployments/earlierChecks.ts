import { PipelineSnapshot, TargetReport, TargetState } from '../../model';
import { desiredStatesOf, findApplied, reportAbout } from '../../serving';

type Report = Pick<
  TargetState,
  'stage' | 'phase' | 'diagnosis' | 'unhealthySince'
>;

/**
 * Interprets a success that may have changed nothing. That is normal once the
 * version runs. If the version is a variable of the reporting object, it means
 * that the object's parent has not applied it yet.
 */
export function withEarlierChecks<T extends Report>(
  snapshot: PipelineSnapshot,
  report: T,
  before: TargetState | undefined,
  freight = '',
): T {
  const earlier = before && reportAbout(before, freight);
  const { checked, unchecked } = (earlier ?? before)?.diagnosis ?? {};
  const known = checked ? { checked } : unchecked && { unchecked };
  if (!report.diagnosis?.announcesChanges) {
    // The `unchecked` of a start is only for `withLateEvent`.
    const { unchecked: _, ...own } = report.diagnosis ?? {};
    return report.phase !== 'Succeeded' && (report.diagnosis || known)
      ? { ...report, diagnosis: { ...own, ...known } }
      : report;
  }
  const running = before && findApplied(before).freight;
  const isNew =
    earlier?.phase !== 'Succeeded' &&
    !earlier?.unhealthySince &&
    running !== freight;
  const hasStarted = earlier && !earlier.diagnosis?.announcesChanges;
  const isVariable = isVersionVariable(snapshot, report.stage);
  // Flux reports a passed check only for a run that changes resources at a new
  // revision, or after a failed check. Any other run, such as one for a changed
  // variable, is silent with or without `wait`, so the last result stays. Without
  // one, nothing shows that Flux checks the workloads. The start may arrive late, so
  // a new version that replaces an unchecked one suffices.
  const isCheckDue =
    isNew &&
    freight !== '' &&
    !isVariable &&
    ((hasStarted && earlier.phase === 'Started') || (running && !checked));
  const diagnosis =
    report.diagnosis.checked ||
    isCheckDue ||
    !(known || earlier?.unhealthySince)
      ? report.diagnosis
      : {
          announcesChanges: true,
          ...(earlier?.unhealthySince ? { checked: true } : known),
        };
  return isNew && isVariable && !hasStarted
    ? { ...report, diagnosis, phase: 'Started' }
    : { ...report, diagnosis };
}

function isVersionVariable(snapshot: PipelineSnapshot, stage: string) {
  return desiredStatesOf(snapshot, stage)
    .flatMap(({ fields }) => fields)
    .some(({ key = [] }) => /\bspec\.(postBuild|images)\./.test(key.join('.')));
}

/**
 * Corrects a stored success with an event of the same run that arrives after it.
 * A passed health check marks the workloads as checked. The start of the run that
 * brought the version shows that a check was due, so it adds the warning.
 */
export function withLateEvent(
  snapshot: PipelineSnapshot,
  target: TargetState | undefined,
  event: Report & Pick<TargetState, 'revision' | 'at'>,
): TargetState | undefined {
  const isCorrectable = (report: TargetReport) =>
    report.phase === 'Succeeded' &&
    report.revision === event.revision &&
    report.diagnosis?.announcesChanges &&
    !report.diagnosis.checked;
  if (!target || !isCorrectable(target)) {
    return undefined;
  }
  const { checked, unchecked } = event.diagnosis ?? {};
  // A start after the version's arrival corrects drift, for which Flux reports no check.
  const arrival = target.changes?.filter(it => !it.sameVersion).at(-1);
  const isCheckMissing =
    event.phase === 'Started' &&
    unchecked &&
    !target.diagnosis?.unchecked &&
    target.freight !== undefined &&
    arrival?.at !== undefined &&
    event.at <= arrival.at &&
    !isVersionVariable(snapshot, event.stage);
  if (!checked && !isCheckMissing) {
    return undefined;
  }
  const diagnosis = {
    announcesChanges: true,
    ...(checked ? { checked } : { unchecked }),
  };
  const reports = target.reports?.map(it =>
    isCorrectable(it) ? { ...it, diagnosis } : it,
  );
  return { ...target, diagnosis, ...(reports && { reports }) };
}
