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

/** Whether an open requirement is a rejection, of the version or at an approval. */
export function isRejection(requirement: Requirement): boolean {
  return (
    requirement.kind === 'rejected' ||
    approvalObstacle(requirement) === 'rejected'
  );
}
