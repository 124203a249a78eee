import { parenthetical, personName } from '../../lib/sentences';
import { Hold, isManualHold, permissionToLift } from '../../model';
import { isSetupProblem } from '../../rules/gates/setup';
import { Check, currentIds, draft } from '../Draft';

export const checkPauses: Check = ({ holds, automationPaused }) => [
  ...holds.map(hold =>
    draft('paused', {
      since: hold.at,
      cause: { message: describeHold(hold, holds), origin: hold.origin },
      // A user's own pause is intended. Any other is easily forgotten.
      needs: permissionToLift(hold) === 'hold' ? 'nobody' : 'owners',
    }),
  ),
  ...(automationPaused ? [draft('allPaused')] : []),
];

function describeHold(hold: Hold, all: Hold[]): string {
  const actor = {
    rollback: 'a rollback',
    outsideChange: 'a change outside Promotions',
    none: isManualHold(hold) ? personName(hold.by) : 'an automatic rollback',
  }[hold.cause ?? hold.after ?? 'none'];
  const reason =
    permissionToLift(hold) === 'hold' ? parenthetical(hold.reason) : '';
  const who =
    permissionToLift(hold) === 'promote'
      ? 'who may promote'
      : 'with the permission promotions.hold.manage';
  const subject = all.length > 1 ? hold.origin : 'it';
  return `${actor} paused ${subject}${reason}. Users ${who} can resume it`;
}

/** Reports a ready version that the stage's policy passes over. */
export const checkManual: Check = facts => {
  const { autoPromotion, suggestion, holds } = facts;
  if (!autoPromotion?.enabled || !suggestion || holds.length > 0) {
    return [];
  }
  const { reason, message, manualReason } = autoPromotion;
  if (reason === 'hold' || reason === 'policy') {
    return [draft('paused', { cause: { message } })];
  }
  const isPassedOver =
    reason === 'none' &&
    suggestion.verdict === 'Eligible' &&
    !currentIds(facts).includes(suggestion.freight);
  return manualReason || isPassedOver
    ? [
        draft('manual', {
          freight: [suggestion.freight],
          cause: { message: manualReason ?? message },
        }),
      ]
    : [];
};

export const checkSetup: Check = ({ suggestion }) => {
  const message =
    suggestion?.setupWarning ??
    suggestion?.requirements.find(isSetupProblem)?.message;
  return message ? [draft('setup', { cause: { message } })] : [];
};
