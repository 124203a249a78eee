import {
  Promotion,
  PromotionPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Appended,
  PipelineSnapshot,
  setNameIn,
} from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * Builds the timeline entry for a promotion that ended, whether or not it had
 * started.
 */
export function endedEntry(
  snapshot: Pick<PipelineSnapshot, 'freight'>,
  promotion: Promotion,
  end: { phase: PromotionPhase; actor: string; at: string; message?: string },
): Appended['timeline'][number] {
  const { phase, actor, at, message } = end;
  const versions = setNameIn(snapshot, promotion.freight);
  const subject = `the promotion of ${versions} to ${promotion.stage}`;
  // Only the steps have succeeded; later entries report the outcome of the
  // release.
  const ended =
    phase === 'Succeeded'
      ? `The steps of ${subject} succeeded.`
      : `T${subject.slice(1)} ended as ${phase}.`;
  return {
    at,
    kind: `promotion.${phase.toLowerCase()}`,
    actor,
    stage: promotion.stage,
    freight: promotion.freight[0],
    promotionId: promotion.id,
    message: message ? `${ended} ${message}` : ended,
  };
}
