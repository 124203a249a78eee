import {
  sentence,
  toMillis,
  permissionToLift,
  isManualHold,
  isOpen,
  isSetupProblem,
  Check,
  currentIds,
  Draft,
  draft,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Hold } from '@promotions/backstage-plugin-promotions-common';

const POLICY_WAIT_ALERT_DELAY_MS = 24 * 60 * 60_000;

export const checkPauses: Check = ({
  holds,
  automationPaused,
  isAutomatic,
}) => [
  ...holds
    // The hold of an automatic rollback only stops automatic promotion, so omit
    // it in a stage that has none.
    .filter(it => isAutomatic || it.cause || it.after || isManualHold(it))
    .map(hold =>
      draft('paused', {
        since: hold.at,
        cause: { ...describeHold(hold, holds), origin: hold.origin },
        // A user's own pause is intended. Any other is easily forgotten.
        needs: permissionToLift(hold) === 'hold' ? 'nobody' : 'owners',
      }),
    ),
  ...(automationPaused ? [draft('allPaused')] : []),
];

function describeHold(hold: Hold, all: Hold[]): Draft['cause'] {
  const subject = all.length > 1 ? hold.origin : 'it';
  if (permissionToLift(hold) === 'hold') {
    const resume = `Users with the permission promotions.hold.manage can resume ${subject}`;
    const reason = hold.reason ? `${sentence(hold.reason)} ` : '';
    return { by: hold.by, message: `${reason}${resume}` };
  }
  const cause = {
    rollback: 'a rollback',
    outsideChange: 'a change outside Promotions',
    train: 'a release train',
    none: 'an automatic rollback',
  }[hold.cause ?? hold.after ?? 'none'];
  return {
    message: `after ${cause}. Users who may promote can resume ${subject}`,
  };
}

/** Reports a ready version that the stage's policy passes over, although it has no obstacle. */
export const checkManual: Check = facts => {
  const { autoPromotion, suggestion, holds, policyWait } = facts;
  if (!autoPromotion?.enabled || !suggestion || holds.length > 0) {
    return [];
  }
  const { reason, message } = autoPromotion;
  if (reason === 'hold' || reason === 'policy') {
    return [draft('paused', { cause: { message } })];
  }
  const isPassedOver =
    reason === 'none' &&
    suggestion.verdict === 'Eligible' &&
    !currentIds(facts).includes(suggestion.freight) &&
    !policyWait;
  return isPassedOver
    ? [draft('manual', { freight: [suggestion.freight], cause: { message } })]
    : [];
};

/** Reports the versions that the stage's policy leaves to a user. The owners are notified after a day. */
export const checkPolicyWait: Check = ({ policyWait }, now) => {
  if (!policyWait) {
    return [];
  }
  const { newest: freight, since, obstacle } = policyWait;
  const dueAt = toMillis(since) + POLICY_WAIT_ALERT_DELAY_MS;
  const overdue = {
    needs: 'owners',
    ...(obstacle.isWait && { tone: 'warning' as const }),
  } as const;
  return [
    draft(obstacle.isWait ? 'unproven' : 'manual', {
      freight,
      since,
      cause: { message: obstacle.message },
      // Do not alert the owners about an objection, because its cause has its own notification.
      ...(obstacle.kind !== 'objection' && (now < dueAt ? { dueAt } : overdue)),
    }),
  ];
};

export const checkSetup: Check = ({ suggestion }) => {
  const message =
    suggestion?.setupWarning ??
    suggestion?.requirements.find(isSetupProblem)?.message;
  return message ? [draft('setup', { cause: { message } })] : [];
};

/** Reports that versions replace each other upstream faster than they can qualify. */
export const checkStarved: Check = ({ isStarved, suggestion }) =>
  isStarved &&
  suggestion?.requirements.some(
    it => isOpen(it) && ['upstream', 'soak'].includes(it.kind),
  )
    ? [draft('starved')]
    : [];
