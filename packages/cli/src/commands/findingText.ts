import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  isAtRest,
  needsAttention,
  StageExplanation,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** The actions of a finding, unless it is ordinary waiting. */
export function optionsOf(finding: Finding): string {
  const actions = needsAttention(finding) ? finding.actions : [];
  // `noWayBack` states a fact instead of offering an alternative, so it gets no "Or:".
  return actions
    .map(({ kind, text }, n) =>
      n > 0 && kind !== 'noWayBack' ? `Or: ${text}` : text,
    )
    .join(' ');
}

/** The summary of a finding, followed by its actions. */
export function findingText(finding: Finding): string {
  return [finding.summary, !finding.detailOf && optionsOf(finding)]
    .filter(Boolean)
    .join(' ');
}

/** Whether a finding says more than what the stage runs, or that a release is under way. */
export function isNoteworthy({ kind, tone, detailOf }: Finding): boolean {
  return !isAtRest({ kind }) && !(detailOf && tone === 'info');
}

/** Whether a finding only says that a request waits for the main cause of an explanation. */
export function repeatsCause(
  { kind, cause }: Finding,
  { causes }: Pick<StageExplanation, 'causes'>,
): boolean {
  return (
    kind === 'queued' &&
    cause.message !== undefined &&
    cause.message === causes.at(0)?.message
  );
}
