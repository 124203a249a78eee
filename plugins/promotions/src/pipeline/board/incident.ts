import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isAtRest,
  KnownFinding,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ButtonAction, buttonActions, hasKind } from '../../model/findings';
import { cardFindings } from './cardFindings';
import { remedyRequests } from './requests';

/** Whether something is wrong with what the stage runs or is releasing. */
export function hasIncident(stage: BoardStage): boolean {
  return findingsOf(stage).some(it => isUrgent(it) && !leavesStageIntact(it));
}

/** A problem that needs nobody yet may pass, unless a health check already fails. */
function isUrgent({ kind, tone }: KnownFinding): boolean {
  return tone === 'danger' || tone === 'warning' || kind === 'notHealthyYet';
}

/** After these, the stage still works, and the next version is a way on. */
function leavesStageIntact(finding: KnownFinding): boolean {
  return (
    hasKind(finding, 'promotionFailed', 'rolledBack', 'runsRejected') ||
    finding.cause.origin !== undefined
  );
}

/** In an incident, the menu and the panel have the buttons of further findings. */
export function cardButtons(stage: BoardStage) {
  const all = buttonActions(stage);
  const kinds = findingsOf(stage)[0].actions.map(({ kind }) => kind);
  // Restore is never offered without its alternative.
  const isOfFirst = ({ kind }: ButtonAction) =>
    kinds.includes(kind) || (kind === 'keep' && kinds.includes('restore'));
  return hasIncident(stage) ? all.filter(isOfFirst) : all;
}

/** Returns the finding of the promotion that runs, or that is the incident. */
export function incidentPromotion(stage: BoardStage) {
  const { lead, promotion } = cardFindings(stage);
  return !lead || promotion?.promotionId === stage.promotion?.id
    ? promotion
    : undefined;
}

/** Returns the findings of an incident that no other part of its card shows. */
export function furtherFindings(stage: BoardStage): KnownFinding[] {
  const isShownAsPromotion = (it: KnownFinding) =>
    it === incidentPromotion(stage) || (hasKind(it, 'promoting') && !it.runId);
  const isShownAsRequest = (it: KnownFinding) =>
    remedyRequests(stage).some(({ id }) => id === it.promotionId) ||
    (hasKind(it, 'needsApproval') &&
      stage.asks?.some(({ freight }) => freight === it.freight[0]));
  return (
    findingsOf(stage)
      .slice(1)
      // A detail adds nothing to its explanation, but a pause outlasts it.
      .filter(it => !isAtRest(it) && (!it.detailOf || it.kind === 'paused'))
      .filter(it => !isShownAsPromotion(it) && !isShownAsRequest(it))
  );
}
