import {
  matchesGlob,
  ClusterPart,
  StageRun,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  snapshotIndex,
  variablesIn,
  commitOf,
  versionScorer,
  PipelineSnapshot,
  own,
  GIT_STEP,
  desiredStatesOf,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isExternalRun } from './isExternalRun';

/** The sender of a probe's report: `<uses>:<cluster>/<namespace>/<name>`. */
export const PROBED_OBJECT = /^[^:]+:(.+)\/([^/]+)\/([^/]+)$/;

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
    ({ uses }) => !snapshot.passiveSteps.includes(uses),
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
  run: StageRun,
): boolean {
  const { stage, freight, environment } = run;
  const owns = own(snapshot.environmentReporters ?? {}, environment ?? '');
  if (!owns) {
    return false;
  }
  const reports = snapshot.targets.flatMap(state => {
    const report = state.stage === stage && reportAbout(state, freight);
    return report && report.phase === 'Succeeded' && report.sender !== undefined
      ? [{ ...report, target: state.target, sender: report.sender }]
      : [];
  });
  if (owns.senders.length > 0) {
    return reports.some(({ sender }) => matches(owns.senders, sender));
  }
  // The document chooses the names of its targets, and no promotion has checked them.
  if (isExternalRun(snapshot, run)) {
    return reports.some(
      ({ sender, revision, target }) =>
        isOwnedObject(owns.clusters ?? [], sender) ||
        (commitOf(revision) !== undefined &&
          isInOwnedFile(snapshot, run, target)),
    );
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

function isOwnedObject(owned: ClusterPart[], sender: string): boolean {
  const [, cluster, namespace, name] = PROBED_OBJECT.exec(sender) ?? [];
  return (
    cluster !== undefined &&
    owned.some(
      ({ cluster: pattern, namespaces = ['*'], names = ['*'] }) =>
        matchesGlob(pattern, cluster) &&
        matches(namespaces, namespace) &&
        matches(names, name),
    )
  );
}

/**
 * Whether a file of the environment has the version at the head of the stage's
 * branch. The reported commit is no proof, because it may never have been merged.
 */
function isInOwnedFile(
  snapshot: PipelineSnapshot,
  { stage, freight: id, environment = '' }: StageRun,
  target: string,
): boolean {
  const { files = [] } =
    own(snapshot.environmentReporters ?? {}, environment) ?? {};
  const freight = snapshotIndex(snapshot).freight(id);
  const namesFreight = (value: string) =>
    freight && versionScorer(value, { known: snapshot.freight })(freight) > 0;
  return desiredStatesOf(snapshot, stage)
    .filter(it => (it.target ?? target) === target)
    .some(({ repository, branch, fields }) =>
      fields.some(
        ({ path, value, ineffective }) =>
          value !== undefined &&
          !ineffective &&
          namesFreight(value) &&
          files.some(
            it =>
              it.repository === repository &&
              it.branch === branch &&
              it.path === path,
          ),
      ),
    );
}

function matches(patterns: readonly string[], name: string): boolean {
  return patterns.some(pattern => matchesGlob(pattern, name));
}
