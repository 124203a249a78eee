import {
  OneVersion,
  OriginReport,
  Stage,
  TargetReport,
  TargetState,
} from '../model';

/** Returns the newest report of a target, and its report for each origin. */
export function allReports<T extends Pick<TargetState, 'reports'>>(
  target: T,
): Array<T | OriginReport> {
  return [target, ...(target.reports ?? [])];
}

/** Returns the target's current report for the freight, if it has one. */
export function reportAbout(
  target: TargetState,
  freight: string,
): TargetReport | undefined {
  return target.freight === freight
    ? target
    : target.reports?.find(report => report.freight === freight);
}

/**
 * Returns the states of the stage's targets, except renamed and removed ones.
 */
export function targetStatesOf(
  stage: Pick<Stage, 'name' | 'targets'>,
  states: readonly TargetState[],
): TargetState[] {
  const declared = new Set(stage.targets.map(({ name }) => name));
  return states.filter(
    state => state.stage === stage.name && declared.has(state.target),
  );
}

/**
 * Returns the report about an origin. There is none once the target has deployed
 * a revision that matches no version, because that may have replaced any origin.
 *
 * @param origin - Defaults to the origin of the newest report.
 */
export function findOriginReport(
  target: TargetState,
  origin?: string,
): TargetReport | undefined {
  if (hasDeployedUnknown(target)) {
    return undefined;
  }
  const { reports = [] } = target;
  return origin === undefined
    ? (reports.find(() => target.freight === undefined) ?? target)
    : (reports.find(item => item.origin === origin) ??
        (reports.length === 0 ? target : undefined));
}

/**
 * Returns the version that the deployment tool has applied, healthy or not. An
 * attempt that has only started, or has failed to apply, leaves the earlier one.
 *
 * @param origin - Defaults to the origin of the newest report.
 */
export function findApplied(target: TargetState, origin?: string): OneVersion {
  if (hasDeployedUnknown(target)) {
    return { value: target.value ?? target.revision };
  }
  const report = findOriginReport(target, origin);
  return { freight: report && readAppliedFreight(report) };
}

/** Whether the deployment tool has applied the freight, and nothing else since. */
export function hasApplied(target: TargetState, freight: string): boolean {
  return (
    !hasDeployedUnknown(target) &&
    (target.reports ?? [target]).some(it => readAppliedFreight(it) === freight)
  );
}

/**
 * Whether the target was given a version that matches no freight. A commit that
 * failed before it named any version leaves the earlier one in place.
 */
export function hasUnknownVersion(target: TargetState): boolean {
  const { freight, drift, value } = target;
  return (
    hasDeployedUnknown(target) ||
    (freight === undefined && drift && value !== undefined)
  );
}

export function hasDeployedUnknown({ phase, freight, drift }: TargetState) {
  return phase === 'Succeeded' && freight === undefined && drift;
}

function readAppliedFreight(report: TargetReport): string | undefined {
  const { phase, freight, unhealthySince, diagnosis, running } = report;
  return (
    (phase === 'Succeeded' || unhealthySince
      ? freight
      : diagnosis?.lastApplied) ?? (phase === 'Succeeded' ? undefined : running)
  );
}

/** Whether the tool has synced the commit, and something else in the manifests overrides its version. */
export function isOverridden(report: TargetReport | undefined): boolean {
  return report?.imageMatch === 'overridden';
}
