import {
  reportAbout,
  runningOn,
} from '../../execution/lifecycle/targetReports';
import { PipelineSnapshot, TargetState } from '../../model';
import { desiredStatesOf } from '../../rules/desired/outsideChanges';
import { commitOf } from '../../versions';

type Report = Pick<TargetState, 'stage' | 'revision' | 'phase' | 'diagnosis'>;

/**
 * Interprets a commit that succeeded without a wait for any workload. That is
 * normal once the version runs. If the version is a variable of the reporting
 * object, it means that the object's parent has not applied it yet.
 */
export function withEarlierChecks<T extends Report>(
  snapshot: PipelineSnapshot,
  report: T,
  before: TargetState | undefined,
  freight = '',
): T {
  if (!report.diagnosis?.unchecked || !commitOf(report.revision)) {
    return report;
  }
  const earlier = before && reportAbout(before, freight);
  if (earlier?.phase === 'Succeeded') {
    return { ...report, diagnosis: earlier.diagnosis };
  }
  if (earlier?.unhealthySince || (before && runningOn(before) === freight)) {
    return { ...report, diagnosis: undefined };
  }
  const hasStarted = earlier && !earlier.diagnosis?.unchecked;
  const isVariable = desiredStatesOf(snapshot, report.stage)
    .flatMap(({ fields }) => fields)
    .some(({ key = [] }) => /\bspec\.(postBuild|images)\./.test(key.join('.')));
  return isVariable && !hasStarted ? { ...report, phase: 'Started' } : report;
}
