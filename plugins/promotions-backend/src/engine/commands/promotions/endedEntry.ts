import {
  Promotion,
  PromotionPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  NewTimelineEntry,
  PipelineSnapshot,
  promotionName,
} from '@promotions/backstage-plugin-promotions-common/internal';

export type EndPhase = Exclude<PromotionPhase, 'Pending' | 'Running'>;

const ENDINGS: Record<EndPhase, string> = {
  // Later entries report the outcome of the whole release.
  Succeeded: 'completed its steps',
  Failed: 'failed',
  Errored: 'failed with an error',
  Aborted: 'was aborted',
};

/**
 * Builds the timeline entry for a promotion that ended, whether or not it had
 * started.
 */
export function endedEntry(
  snapshot: Pick<PipelineSnapshot, 'freight'>,
  promotion: Promotion,
  end: { phase: EndPhase; actor: string; at: string; message?: string },
): NewTimelineEntry {
  const { phase, actor, at, message } = end;
  const ended = `The ${promotionName(snapshot, promotion)} ${ENDINGS[phase]}.`;
  return {
    at,
    kind: `promotion.${phase.toLowerCase() as Lowercase<EndPhase>}`,
    actor,
    stage: promotion.stage,
    freight: promotion.freight[0],
    promotionId: promotion.id,
    message: message ? `${ended} ${message}` : ended,
  };
}
