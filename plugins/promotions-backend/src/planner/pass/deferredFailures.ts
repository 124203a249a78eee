import {
  healthGracePeriod,
  isBlockedReport,
  listReleases,
  readStageRecords,
  selectChecks,
  isOfOtherWorkload,
  toInstant,
  toMillis,
  PipelineSnapshot,
  allReports,
  targetStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  TargetReport,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Returns the states of a stage's targets as they count for a deployment. A
 * version that was applied and is unhealthy has not failed to deploy during the
 * grace period, or while the failure is older or another workload's. Nor has
 * one that something else keeps from being applied.
 */
export function withoutDeferredFailures(
  snapshot: PipelineSnapshot,
  stage: Stage,
  targets: TargetState[],
  now: Date,
): TargetState[] {
  const defer = <Report extends TargetReport>(report: Report): Report => {
    const { unhealthySince: since, freight = '' } = report;
    if (!since) {
      return isBlockedReport(snapshot, report)
        ? { ...report, phase: 'Started' }
        : report;
    }
    const records = readStageRecords(snapshot, stage);
    const release = listReleases(records).find(
      it => it.landing && it.subject.freight.includes(freight),
    );
    const failing = release && selectChecks(records, release);
    const isDeferred =
      release?.run?.deploy !== 'Failed' &&
      (findGraceEnd(snapshot, stage, since) > now.getTime() ||
        (failing && (failing.isOlder || isOfOtherWorkload(failing))));
    return isDeferred
      ? { ...report, phase: 'Started' }
      : { ...report, receivedAt: since };
  };
  return targets.map(state =>
    state.reports
      ? { ...defer(state), reports: state.reports.map(defer) }
      : defer(state),
  );
}

/** Returns when the grace periods of unhealthy deployments end. */
export function findDeferralEnds(snapshot: PipelineSnapshot, now: Date) {
  return snapshot.pipeline.stages.flatMap(stage =>
    targetStatesOf(stage, snapshot.targets)
      .flatMap(state => allReports(state))
      .flatMap(({ unhealthySince }) => unhealthySince ?? [])
      .map(since => findGraceEnd(snapshot, stage, since))
      .filter(end => end > now.getTime())
      .map(toInstant),
  );
}

function findGraceEnd(snapshot: PipelineSnapshot, stage: Stage, since: string) {
  return toMillis(since) + (healthGracePeriod(snapshot, stage) ?? 0);
}
