import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useCurrentUser } from '../../data/useCurrentUser';
import { canBreakGlass } from '../../model/overrides';
import { requestedRollback } from '../../model/rollback';

/**
 * Whether the user can start a rollback. An override is not offered here if the
 * rollback is already requested and that request has a state, because the
 * request then has its own buttons.
 */
export function useMayRollBack(stage: BoardStage | undefined): boolean {
  const { permissions, rollback } = stage ?? {};
  const request = stage && requestedRollback(stage);
  // An approval can be unattainable only because the requester may not approve
  // their own request. Another user may then request the rollback again.
  const isStuck = rollback?.requirements.some(it => it.approval?.unattainable);
  const { data: user } = useCurrentUser(Boolean(request && isStuck));
  const mayRequest =
    !request || (isStuck && user && user.ref !== request.requestedBy);
  return Boolean(
    (permissions?.promote && mayRequest) ||
    (permissions?.override &&
      !request?.request &&
      rollback &&
      canBreakGlass(rollback)),
  );
}
