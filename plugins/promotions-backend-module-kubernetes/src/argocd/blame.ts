import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { OTHER_CHANGE } from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import { promotionOfInitiator } from './operation';
import { deployedSources, ReportConfig } from './report';
import { ApplicationState } from './state';
import { hasUpdates, imageName } from './update';

/** Adds the evidence that a failure is not caused by the stage's version. */
export function withBlame(
  report: ConditionReport,
  state: ApplicationState,
  { promoted }: ReportConfig,
  freight: Freight[] = [],
): ConditionReport {
  const { applied, previous, status, reason } = state;
  // The report is about another revision, or about drift.
  if (report.status !== status || report.reason !== reason) {
    return report;
  }
  // An update has no revision of its own that the backend could match.
  const wasUpdatedBefore =
    promoted?.reportAs &&
    previous &&
    hasUpdates(previous.sources, promoted.sources ?? []);
  const isOther =
    status === 'False' &&
    (wasUpdatedBefore || failsInOtherResources(state, freight));
  return {
    ...report,
    ...(isOther && { reason: OTHER_CHANGE }),
    ...(applied &&
      previous && {
        lastChange: {
          from: deployedSources(previous),
          to: deployedSources(applied),
          promotionId: promotionOfInitiator(state.changedBy),
          at: state.changedAt,
          unchanged: state.isUnchanged,
        },
      }),
  };
}

/**
 * Whether only autoscalers fail, or workloads that run none of the version's
 * images. An autoscaler is Degraded while metrics are unavailable; if the version
 * is the cause, its workload becomes Degraded too.
 */
function failsInOtherResources(
  { unhealthy = [], deployment }: ApplicationState,
  freight: Freight[],
): boolean {
  const artifacts = freight.flatMap(item => item.artifacts);
  const isOwn = (image: string) =>
    artifacts.some(
      item => item.kind === 'image' && item.repository === imageName(image),
    );
  const isTraceable =
    // A chart can change any workload.
    !artifacts.some(({ kind }) => kind === 'chart') &&
    deployment?.images.some(isOwn);
  return (
    unhealthy.length > 0 &&
    unhealthy.every(
      ({ kind, images }) =>
        kind === 'HorizontalPodAutoscaler' ||
        (isTraceable && images.length > 0 && !images.some(isOwn)),
    )
  );
}
