import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FindingKind,
  FINDINGS,
  promotionNoun,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useDisplayName } from '../data/useDisplayName';
import { useTexts } from '../texts/useTexts';
import { useWithUserNames } from './Sentence';

/** A later backend can send other kinds, which have no translation. */
const isKnown = (kind: string): kind is FindingKind =>
  Object.hasOwn(FINDINGS, kind);

/** Translates the label of a finding. */
export function useFindingLabel() {
  const t = useTexts();
  return ({ kind, label }: { kind: string; label?: string }): string => {
    if (!isKnown(kind)) {
      return label ?? t('graph.attention');
    }
    switch (kind) {
      case 'originFailing':
      case 'originWaiting':
        return t('stageCard.blocker.origin');
      case 'syncWindow':
      case 'waiting':
      case 'paused':
      case 'allPaused':
      case 'manual':
      case 'setup':
        return t(`stageCard.blocker.${kind}`);
      default:
        return t(`stageStatus.${kind}`);
    }
  };
}

/** Gives the text that follows the label of a finding, with the user who caused it. */
export function useFindingCause() {
  const t = useTexts();
  const displayName = useDisplayName();
  const withNames = useWithUserNames();
  return ({ by, message }: Finding['cause']) =>
    by
      ? withCause(t('actor.by', { name: displayName(by) }), message)
      : message && withNames(message);
}

/** Translates the sentence of a finding, and adds its cause. */
export function useFindingSentence(
  stage: Pick<BoardStage, 'name' | 'queue'>,
  nameOf: (freight: string) => string,
) {
  const t = useTexts();
  const causeOf = useFindingCause();
  return ({ kind, freight, promotionId, cause, summary }: Finding): string => {
    if (!isKnown(kind)) {
      return summary;
    }
    const names = {
      stage: stage.name,
      freight: freight.map(nameOf).join(', '),
    };
    const noun = promotionNoun(stage.queue.find(it => it.id === promotionId));
    const text = t(`stageSentence.${kind}`, {
      ...names,
      request: t(`request.${noun}`, names),
      origin: cause.origin ?? '',
      system: cause.system ?? '',
    });
    return cause.by
      ? `${text} ${causeOf(cause)}`
      : withCause(text, causeOf(cause));
  };
}
