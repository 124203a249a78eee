import {
  BoardStage,
  Hold,
} from '@promotions/backstage-plugin-promotions-common';
import {
  mainOrigins,
  permissionToLift,
} from '@promotions/backstage-plugin-promotions-common/pages';

export function mayLift({ permissions }: BoardStage, hold: Hold): boolean {
  return permissions.hold || permissions[permissionToLift(hold)];
}

/** The origins whose automatic promotion the user can pause or resume. */
export function automationActions(stage: BoardStage) {
  const { permissions, holds, autoPromotion, requests } = stage;
  const isAutomatic = autoPromotion.enabled || autoPromotion.paused;
  const origins = isAutomatic ? mainOrigins(requests) : [];
  return {
    pause: origins.filter(
      origin => permissions.hold && !holds.some(it => it.origin === origin),
    ),
    resume: holds.filter(it => mayLift(stage, it)).map(it => it.origin),
  };
}
