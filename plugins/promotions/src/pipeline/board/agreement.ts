import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findDecidingTarget,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { listShownCanaries } from '../../model/canaries';
import { TargetVersions } from '../../model/serving';

export type Incoming = NonNullable<TargetVersions['incoming']> &
  Pick<TargetVersions, 'target'>;

/**
 * Returns the version that is arriving or has failed, if the card describes it
 * below the headline. That line adds the pods. Without them, it appears only for
 * a failure that no finding reports.
 */
export function findShownIncoming(stage: BoardStage): Incoming | undefined {
  const { serving } = stage;
  const { incoming, target } = (serving && findDecidingTarget(serving)) ?? {};
  // A Rollout has its own part of the card, which lacks only a reason.
  if (!incoming || (!incoming.reason && listShownCanaries(stage).length > 0)) {
    return undefined;
  }
  const isUnreportedFailure =
    serving?.agreement === 'failed' &&
    !findingsOf(stage).some(({ tone }) => tone === 'danger');
  return incoming.workload || isUnreportedFailure
    ? { ...incoming, target }
    : undefined;
}

/** Whether the line below the headline already gives the cause of a finding. */
export function isCauseShown(
  stage: BoardStage,
  { kind, cause }: Finding,
): boolean {
  return (
    kind === 'notSynced' ||
    (cause.workload !== undefined &&
      cause.workload === findShownIncoming(stage)?.workload)
  );
}
