import {
  driftOf,
  reportExpecting,
  versionReported,
} from '../../execution/lifecycle/targetReports';
import {
  Condition,
  CurrentFreight,
  DesiredState,
  HeldVersions,
  OutsideChange,
  Promotion,
  StageRun,
  TargetReport,
  TargetState,
} from '../../model';
import { listFailingEdits, mergeHeld } from '../../serving';
import { runningInstead } from './outsideChanges';

/** The promoted, desired and reported versions of a stage. */
interface StageContents {
  /** An external stage has nothing to drift from. */
  external?: boolean;
  current: CurrentFreight[];
  desired?: DesiredState[];
  targets: Array<{ name: string; state?: TargetState }>;
  promotion?: Promotion;
  lastAttempt?: Promotion;
  runs?: Array<Pick<StageRun, 'state'>>;
  conditions?: Condition[];
}

/**
 * Returns the desired state in which an outside change differs from the promoted versions. A
 * change that only reverted a failed promotion restores those versions, so it does not count.
 */
export function outsideChangeIn({
  current,
  desired = [],
}: Pick<StageContents, 'current' | 'desired'>):
  (DesiredState & { change: OutsideChange }) | undefined {
  const isCurrent = (id: string) => current.some(it => it.freight === id);
  return desired
    .flatMap(({ change, ...state }) => (change ? { ...state, change } : []))
    .find(
      ({ change, freight, value }) =>
        value !== undefined ||
        change.ineffective !== undefined ||
        change.replaced.some(isCurrent) ||
        !freight.every(isCurrent),
    );
}

/**
 * Returns what git has instead of a promoted version: after an outside change,
 * or before the first promotion.
 */
export function unpromotedInGit(
  stage: Pick<StageContents, 'current' | 'desired'>,
): HeldVersions | undefined {
  const { current, desired = [] } = stage;
  return outsideChangeIn(stage) ?? mergeHeld(current.length > 0 ? [] : desired);
}

/** Lists the targets that run something else than the promoted versions. */
export function driftedTargets(
  stage: StageContents,
): Array<{ name: string; report: TargetReport }> {
  const { current, promotion } = stage;
  // A stage without targets has only its health.
  const targets = stage.targets.length > 0 ? stage.targets : [{ name: '' }];
  return (stage.external ? [] : targets).flatMap(({ name, state }) => {
    const missed = current
      .flatMap(({ freight }) => reportExpecting(state, freight) ?? [])
      .find(
        ({ drift, freight = '' }) =>
          drift || !promotion?.freight.includes(freight),
      );
    const report =
      missed ?? (state && driftOf(state)) ?? failingEdit(stage, name);
    return report ? { name, report } : [];
  });
}

/**
 * An image that was set in the cluster and fails is never reported as deployed,
 * so only the target's health names it.
 */
function failingEdit(
  {
    promotion,
    lastAttempt,
    runs = [],
    conditions = [],
    current,
  }: StageContents,
  name: string | undefined,
): TargetReport | undefined {
  const edit = listFailingEdits(conditions).find(
    ({ condition: { target = name } }) => target === name,
  );
  // Until a release has succeeded, another image can be that of the previous version.
  const isSettled =
    !promotion &&
    !lastAttempt?.desiredState &&
    runs.every(run => run.state === 'Succeeded');
  if (!edit || !isSettled) {
    return undefined;
  }
  const value = edit.images.join(', ');
  const at = edit.condition.downSince ?? edit.condition.lastTransitionAt;
  const expected = current.at(0)?.freight;
  return {
    revision: value,
    value,
    expected,
    phase: 'Failed',
    drift: true,
    at,
    receivedAt: at,
  };
}

/** Whether git or a target has another version than the promoted one. */
export function hasDrift(stage: StageContents) {
  const { current, targets, external } = stage;
  return (
    outsideChangeIn(stage) !== undefined ||
    // Includes targets that the running promotion has yet to reach.
    driftedTargets({ current, targets, external }).length > 0 ||
    driftedTargets(stage).length > 0
  );
}

/** Says what the first target that has drifted runs. */
export function driftCause(
  stage: StageContents,
  nameOf: (freight: string) => string,
): string | undefined {
  const [first] = driftedTargets(stage);
  if (!first) {
    return undefined;
  }
  const { name, report } = first;
  const { freight, value } = versionReported(report);
  const running = freight.map(nameOf).at(0) ?? value;
  const place = stage.targets.length > 1 ? ` in ${name}` : '';
  return running && report.expected && !freight.includes(report.expected)
    ? `${runningInstead(running, nameOf(report.expected))}${place}`
    : `${name} reports ${
        report.freight ? nameOf(report.freight) : (value ?? report.revision)
      }`;
}
