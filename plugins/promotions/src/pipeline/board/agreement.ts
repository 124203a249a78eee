import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findDecidingTarget,
  findingsOf,
  splitSentences,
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

/**
 * Returns what a finding's cause adds to the line below the headline, which may
 * be nothing. Undefined if that line does not describe the finding.
 */
export function findRemainingCause(
  stage: BoardStage,
  { kind, freight, cause: { message = '' } }: Finding,
): string | undefined {
  if (kind === 'notSynced') {
    return '';
  }
  const incoming = findShownIncoming(stage);
  if (!incoming?.workload) {
    return undefined;
  }
  // A stored message can have an earlier count of the pods.
  const all = splitSentences(message);
  const others = all.filter(it => !it.includes(`${incoming.workload} has `));
  const isAboutIt =
    others.length < all.length ||
    (kind === 'deploying' && freight.includes(incoming.freight ?? ''));
  return isAboutIt ? others.join(' ') : undefined;
}
