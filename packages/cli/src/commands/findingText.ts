import { Finding } from '@promotions/backstage-plugin-promotions-common';
import { needsAttention } from '@promotions/backstage-plugin-promotions-common/engine';

/** The summary of a finding and, unless it is ordinary waiting, its actions. */
export function findingText(finding: Finding): string {
  const actions = needsAttention(finding) ? finding.actions : [];
  const advice = actions.map(({ text }) => text).join(' Or: ');
  return [finding.summary, !finding.detailOf && advice]
    .filter(Boolean)
    .join(' ');
}
