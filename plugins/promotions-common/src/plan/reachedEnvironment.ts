import { matchesGlob } from '../administration/glob';
import { reportAbout } from '../deployments/reports';
import { PipelineSnapshot, StageRun } from '../model';
import { own } from '../support/own';

/**
 * Whether the freight of a run was shown to have reached the run's environment.
 * Belonging to it is not enough: a stage can claim that, or only read there. An
 * environment that has senders trusts only their reports.
 */
export function hasReachedEnvironment(
  snapshot: PipelineSnapshot,
  { stage, freight, environment }: StageRun,
): boolean {
  const owns = own(snapshot.environmentReporters ?? {}, environment ?? '');
  if (!owns) {
    return false;
  }
  const matches = (patterns: string[], name: string) =>
    patterns.some(pattern => matchesGlob(pattern, name));
  const reports = snapshot.targets.flatMap(state => {
    const report = state.stage === stage && reportAbout(state, freight);
    return report && report.phase === 'Succeeded' && report.sender !== undefined
      ? [{ target: state.target, sender: report.sender }]
      : [];
  });
  if (owns.senders.length > 0) {
    return reports.some(({ sender }) => matches(owns.senders, sender));
  }
  return (
    reports.some(({ target }) => matches(owns.targets, target)) ||
    snapshot.promotions.some(
      promotion =>
        promotion.wroteToEnvironment &&
        promotion.stage === stage &&
        promotion.environment === environment &&
        promotion.freight.includes(freight),
    )
  );
}
