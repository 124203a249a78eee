import { matchesGlob } from '../rules/administration/glob';
import { snapshotIndex } from '../rules/lookup/SnapshotIndex';
import { reportAbout } from '../execution/lifecycle/targetReports';
import { desiredStatesOf, variablesIn } from '../rules/desired';
import { versionScorer } from '../versions';
import { PipelineSnapshot, StageRun, StepDefinition } from '../model';
import { own } from '../lib/own';
import { GIT_STEP } from '../document/gitSteps';

/**
 * Whether the freight of a run was shown to have reached the run's environment.
 * Belonging to it is not enough: a stage can claim that, or only read there. An
 * environment that has senders trusts only their reports.
 */
export function hasReachedEnvironment(
  snapshot: PipelineSnapshot,
  run: StageRun,
): boolean {
  return (
    hasChangedEnvironment(snapshot, run) &&
    namesVersion(snapshot, run) &&
    !hasOtherImage(snapshot, run)
  );
}

/** Whether git has another version's image for a target that does not run this one. */
function hasOtherImage(snapshot: PipelineSnapshot, run: StageRun): boolean {
  const { origin } = snapshotIndex(snapshot).freight(run.freight) ?? {};
  return desiredStatesOf(snapshot, run.stage).some(
    ({ fields, target }) =>
      fields.some(it => it.ineffective && (it.origin ?? origin) === origin) &&
      !snapshot.targets.some(
        state =>
          state.stage === run.stage &&
          state.target === (target ?? state.target) &&
          reportAbout(state, run.freight)?.imageMatch === 'confirmed',
      ),
  );
}

/**
 * Whether the change was about the version: a target or a version field names
 * one of its artifacts. A stage that deploys without git has no version fields,
 * so its steps count instead.
 */
function namesVersion(snapshot: PipelineSnapshot, run: StageRun): boolean {
  const index = snapshotIndex(snapshot);
  const freight = index.freight(run.freight);
  const { steps = [] } = index.stage(run.stage)?.promotion ?? {};
  const values = [
    ...snapshot.targets
      .filter(({ stage }) => stage === run.stage)
      .map(state => reportAbout(state, run.freight)?.revision),
    ...desiredStatesOf(snapshot, run.stage)
      .flatMap(({ fields }) => fields)
      .map(({ value }) => value),
  ];
  if (freight && values.some(it => it && versionScorer(it)(freight))) {
    return true;
  }
  const readsVersion = ({ with: config }: StepDefinition) =>
    config.fromFreight === true || variablesIn(config).includes('freight');
  const active = steps.filter(
    ({ uses }) => !snapshot.passiveSteps?.includes(uses),
  );
  if (active.some(({ uses }) => uses === GIT_STEP.push)) {
    // Files that are copied from the version's commit need not mention it.
    return (
      freight?.artifacts.every(({ kind }) => kind === 'commit') === true &&
      active.some(step => step.uses === GIT_STEP.clone && readsVersion(step))
    );
  }
  return (
    active.length === 0 ||
    active.some(step => step.uses !== 'http' || readsVersion(step))
  );
}

function hasChangedEnvironment(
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
