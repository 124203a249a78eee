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

const AT_REST = ['verified', 'running', 'notPromoted', 'empty', 'passesOn'];

/** Whether a finding says more than what the stage runs, or that a release is under way. */
export function isNoteworthy({ kind, tone, detailOf }: Finding): boolean {
  return !AT_REST.includes(kind) && !(detailOf && tone === 'info');
}
