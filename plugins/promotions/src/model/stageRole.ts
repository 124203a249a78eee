import { BoardStage } from '@promotions/backstage-plugin-promotions-common';

/**
 * Whether users and policies can promote to a stage. One that takes no
 * promotions has no suggestion, automation or rollback to show.
 */
export function takesPromotions({
  controlFlow,
  external,
}: BoardStage): boolean {
  return !controlFlow && !external;
}
