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
    return known && report.phase !== 'Succeeded'
      ? { ...report, diagnosis: { ...report.diagnosis, ...known } }
      : report;
  }
  const running = before && findApplied(before).freight;
  const isNew =
    earlier?.phase !== 'Succeeded' &&
    !earlier?.unhealthySince &&
    running !== freight;
  const hasStarted = earlier && !earlier.diagnosis?.announcesChanges;
  const isVariable = desiredStatesOf(snapshot, report.stage)
    .flatMap(({ fields }) => fields)
    .some(({ key = [] }) => /\bspec\.(postBuild|images)\./.test(key.join('.')));
  // Flux reports a passed check only for a run that changes resources at a new
  // revision, or after a failed check. Any other run, such as one for a changed
  // variable, is silent with or without `wait`, so the last result stays. The
  // start may arrive late, so a new version that replaces an unchecked one suffices.
  const isCheckDue =
    isNew &&
    freight !== '' &&
    !isVariable &&
    ((hasStarted && earlier.phase === 'Started') || (running && !checked));
  const diagnosis =
    report.diagnosis.checked || isCheckDue
      ? report.diagnosis
      : {
          announcesChanges: true,
          ...(earlier?.unhealthySince ? { checked: true } : known),
        };
  return isNew && isVariable && !hasStarted
    ? { ...report, diagnosis, phase: 'Started' }
    : { ...report, diagnosis };
}

/** Applies a passed health check that arrives after the success which followed it. */
export function withLateCheck(
  target: TargetState | undefined,
  { revision, diagnosis }: Pick<TargetState, 'revision' | 'diagnosis'>,
): TargetState | undefined {
  const isCorrected = (report: TargetReport) =>
    report.phase === 'Succeeded' &&
    report.revision === revision &&
    report.diagnosis?.unchecked;
  if (!target || !diagnosis?.checked || !isCorrected(target)) {
    return undefined;
  }
  const reports = target.reports?.map(it =>
    isCorrected(it) ? { ...it, diagnosis } : it,
  );
  return { ...target, diagnosis, ...(reports && { reports }) };
}
