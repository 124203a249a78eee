import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  firstSentence,
  findDecidingTarget,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { listShownCanaries } from '../../model/canaries';
import { TargetVersions } from '../../model/serving';

export type Incoming = NonNullable<TargetVersions['incoming']> &
  Pick<TargetVersions, 'target'>;

/**
 * Returns the version that is arriving or has failed, if the card should
 * describe it in the line below the headline. That line reports the version's
 * pods, so without a known workload it appears only for a failure that no
 * finding reports.
 */
export function findShownIncoming(stage: BoardStage): Incoming | undefined {
  const { serving } = stage;
  const { incoming, target } = (serving && findDecidingTarget(serving)) ?? {};
  // The card shows a Rollout in its own section, so this line is needed only to
  // add a reason.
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

/**
 * Returns what a finding's cause adds to the line below the headline, which may
 * be nothing. Undefined if that line does not describe the finding.
 */
export function findRemainingCause(
  stage: BoardStage,
  { kind, cause }: Finding,
): string | undefined {
  const { workload, message = '' } = cause;
  if (kind === 'notSynced') {
    return '';
  }
  // The first sentence of such a cause describes the workload's pods. Drop it
  // if the line below the headline already describes the same workload.
  return workload !== undefined &&
    workload === findShownIncoming(stage)?.workload
    ? message.slice(firstSentence(message).length).trim()
    : undefined;
}
