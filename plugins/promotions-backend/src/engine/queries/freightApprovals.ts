import {
  Approval,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Adds its approvals and rejections to each freight, for display. Freight
 * without any is returned unchanged.
 */
export function withApprovals(
  freight: FreightWithStatus[],
  approvals: readonly Approval[],
): FreightWithStatus[] {
  const byFreight = new Map(freight.map(({ id }) => [id, [] as Approval[]]));
  for (const approval of approvals) {
    byFreight.get(approval.freight)?.push(approval);
  }
  return freight.map(item => {
    const own = byFreight.get(item.id) ?? [];
    return own.length > 0
      ? { ...item, status: { ...item.status, approvals: own } }
      : item;
  });
}
