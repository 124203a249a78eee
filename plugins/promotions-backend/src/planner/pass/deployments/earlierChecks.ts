import {
  PipelineSnapshot,
  desiredStatesOf,
  findApplied,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  TargetReport,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';

type Report = Pick<
  TargetState,
  'stage' | 'phase' | 'diagnosis' | 'unhealthySince'
>;

const CHECKED = { announcesChanges: true, checked: true };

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
    return report.phase !== 'Succeeded' && known
      ? { ...report, diagnosis: { ...report.diagnosis, ...known } }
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
  // revision, or after a failed check. A run for a changed variable is silent with
  // or without `wait`, so an earlier check still counts. A new revision needs its
  // own: events arrive in any order, so the run may have changed resources even
  // if no event has said so yet.
  const isCheckDue = isNew && freight !== '' && !isVariable;
  const diagnosis =
    (checked || earlier?.unhealthySince) && !isCheckDue
      ? CHECKED
      : report.diagnosis;
  return isNew && isVariable && !hasStarted
    ? { ...report, diagnosis, phase: 'Started' }
    : { ...report, diagnosis };
}

function isVersionVariable(snapshot: PipelineSnapshot, stage: string) {
  return desiredStatesOf(snapshot, stage)
    .flatMap(({ fields }) => fields)
    .some(({ key = [] }) => /\bspec\.(postBuild|images)\./.test(key.join('.')));
}

/** Marks a stored success as checked, if the health check of its run arrives after it. */
export function withLateCheck(
  target: TargetState | undefined,
  event: Pick<TargetState, 'revision' | 'diagnosis'>,
): TargetState | undefined {
  const isCorrectable = (report: TargetReport) =>
    report.phase === 'Succeeded' &&
    report.revision === event.revision &&
    report.diagnosis?.announcesChanges &&
    !report.diagnosis.checked;
  if (!target || !isCorrectable(target) || !event.diagnosis?.checked) {
    return undefined;
  }
  const reports = target.reports?.map(it =>
    isCorrectable(it) ? { ...it, diagnosis: CHECKED } : it,
  );
  return { ...target, diagnosis: CHECKED, ...(reports && { reports }) };
}
