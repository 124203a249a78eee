import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useCurrentUser } from '../../data/useCurrentUser';
import { canBreakGlass } from '../../model/overrides';
import { requestedRollback } from '../../model/rollback';

/** Whether the user can start a rollback. A request with a state has its own buttons. */
export function useMayRollBack(stage: BoardStage | undefined): boolean {
  const { permissions, rollback } = stage ?? {};
  const request = stage && requestedRollback(stage);
  // The approval may be unattainable only because of who requested it.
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
