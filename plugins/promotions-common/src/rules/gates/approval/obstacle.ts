import { Requirement } from '../../../model';

export const APPROVAL_OBSTACLES = ['rejected', 'unattainable'] as const;

/** Returns why asking the approvers cannot meet an open requirement, if so. */
export function approvalObstacle({
  approval,
}: Requirement): (typeof APPROVAL_OBSTACLES)[number] | undefined {
  if (approval?.rejections.length) {
    return 'rejected';
  }
  return approval?.unattainable ? 'unattainable' : undefined;
}
