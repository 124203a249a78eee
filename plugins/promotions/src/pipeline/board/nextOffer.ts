import {
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  released,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { memberIds } from '../../model/freightSets';
import { classifyOnBoard } from '../../model/rollback';
import { promoteState } from './promoteState';
import { hasIncident } from './incident';
import { buttonActions, hasKind } from '../../model/findings';

const BUTTONS = {
  forward: 'promote',
  keepRevert: 'promote',
  downgrade: 'downgrade',
  rollback: 'rollback',
  partialRollback: 'rollback',
} as const;

/** The version that a card offers to promote. */
export interface NextOffer {
  decision: Decision;
  /** Its button. Absent if that could only fail. */
  action?: 'promote' | 'rollback' | 'downgrade' | 'again' | 'request';
  /** Whether the card is mainly about another version. */
  isSecondary: boolean;
}

/** The next version of a card, or a note on why it has none. */
export interface CardOffer {
  next?: NextOffer;
  note?: 'upToDate' | 'nothing' | 'checking' | 'current' | 'external';
}

export function nextOffer(options: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  /** Present if the user has selected a version. */
  selection?: { decision: Decision | undefined; checking: boolean };
}): CardOffer {
  const { stage, freightById, selection } = options;
  const isIncident = hasIncident(stage);
  const actions = buttonActions(stage).filter(it => it.button !== 'resume');
  const decision = selection ? selection.decision : stage.suggestion;
  const freight = decision && freightById.get(decision.freight);
  const current = stage.current.find(
    ({ origin }) => origin === freight?.origin,
  );
  const { kind } = promoteState({
    stage,
    decision,
    checking: selection?.checking,
  });
  if (kind === 'external') {
    return { note: kind };
  }
  const failed = findingsOf(stage)
    .filter(it => released(it).state === 'promotionFailed')
    .flatMap(it => it.freight);

  const isBusy =
    isIncident || Boolean(actions[0] ?? stage.promotion ?? stage.queue[0]);
  if (kind === 'checking' || kind === 'current' || kind === 'nothing') {
    const atRest = kind === 'current' ? 'upToDate' : kind;
    // Do not claim that the stage is up to date if tags were excluded, because
    // newer builds may exist that did not become versions.
    const mayBeBehind = findingsOf(stage).some(it =>
      hasKind(it, 'tagsExcluded'),
    );
    return (isBusy || mayBeBehind) && !selection
      ? {}
      : { note: selection ? kind : atRest };
  }
  // Retry is the action for the version that failed.
  if (!decision || kind === 'underWay' || failed.includes(decision.freight)) {
    return {};
  }
  const ifEligible = stage.failures?.some(it => it.freight === decision.freight)
    ? 'again'
    : BUTTONS[classifyOnBoard(stage, memberIds(decision), freightById).kind];
  const otherwise = kind === 'requestable' ? 'request' : undefined;
  const action = kind === 'eligible' ? ifEligible : otherwise;
  const isRunning = current?.freight === decision.freight;
  if (selection) {
    return stage.controlFlow && isRunning
      ? {}
      : { next: { decision, action, isSecondary: false } };
  }
  // While the stage has a problem or a promotion, offer a version only if it
  // has a button, the stage does not have it yet, and no finding's action
  // already offers it.
  const isWayForward =
    action !== undefined &&
    !stage.serving?.given.freight.includes(decision.freight) &&
    !actions.some(it => it.freight.includes(decision.freight));
  return isRunning || (isBusy && !isWayForward)
    ? {}
    : { next: { decision, action, isSecondary: isBusy } };
}

/** Returns the ID of the freight that is ready, and that no policy will promote. */
export function manualOffer(stage: BoardStage): string | undefined {
  const { suggestion: decision, autoPromotion, promotion, queue } = stage;
  const { kind } = promoteState({ stage, decision });
  const isManual =
    !autoPromotion.enabled ||
    findingsOf(stage).some(it => hasKind(it, 'manual', 'paused'));
  const isReady = kind === 'eligible' || kind === 'forbidden';
  return isManual && isReady && !promotion && queue.length === 0
    ? decision?.freight
    : undefined;
}
