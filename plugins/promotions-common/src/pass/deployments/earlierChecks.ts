import {
  reportAbout,
  runningOn,
} from '../../execution/lifecycle/targetReports';
import { PipelineSnapshot, TargetState } from '../../model';
import { desiredStatesOf } from '../../rules/desired/outsideChanges';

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
  if (!report.diagnosis?.announcesChanges) {
    return report;
  }
  const earlier = before && reportAbout(before, freight);
  if (earlier?.phase === 'Succeeded') {
    return { ...report, diagnosis: earlier.diagnosis };
  }
  if (earlier?.unhealthySince || (before && runningOn(before) === freight)) {
    return { ...report, diagnosis: undefined };
  }
  const hasStarted = earlier && !earlier.diagnosis?.announcesChanges;
  const isVariable = desiredStatesOf(snapshot, report.stage)
    .flatMap(({ fields }) => fields)
    .some(({ key = [] }) => /\bspec\.(postBuild|images)\./.test(key.join('.')));
  return isVariable && !hasStarted ? { ...report, phase: 'Started' } : report;
}
