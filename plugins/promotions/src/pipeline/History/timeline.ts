import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  TimelineKind,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Tone } from '../../model/tones';

const TONES: Partial<Record<TimelineKind, Tone>> = {
  'promotion.created': 'waiting',
  // The steps have finished, which says nothing about health yet.
  'promotion.succeeded': 'met',
  'promotion.failed': 'danger',
  'promotion.errored': 'danger',
  'promotion.aborted': 'warning',
  'promotion.abortRequested': 'warning',
  'promotion.planChanged': 'warning',
  'stage.verified': 'success',
  'stage.failed': 'danger',
  'stage.warned': 'warning',
  'stage.changedOutside': 'warning',
  'stage.revertedOutside': 'warning',
  'task.failed': 'danger',
  'run.rerun': 'info',
  'run.aborted': 'warning',
  'freight.cleared': 'warning',
  'freight.rejected': 'warning',
  'freight.withdrawn': 'warning',
  'gate.approved': 'met',
  'gate.rejected': 'warning',
  'gate.overridden': 'warning',
  'hold.set': 'warning',
  'freeze.set': 'warning',
  'rollback.refused': 'danger',
};

export function historyTone({ kind }: Pick<TypedTimelineEntry, 'kind'>): Tone {
  return (Object.hasOwn(TONES, kind) && TONES[kind]) || 'neutral';
}

export function decisionOf({ data }: TypedTimelineEntry): Decision | undefined {
  return data && 'decision' in data ? data.decision : undefined;
}

export function decisionLabelKey({
  kind,
}: Pick<TypedTimelineEntry, 'kind'>): 'letThrough' | 'passedOver' | 'stood' {
  switch (kind) {
    case 'promotion.started':
    case 'stage.passed':
      return 'letThrough';
    case 'gate.overridden':
      return 'passedOver';
    default:
      return 'stood';
  }
}

/** Returns the user's reason or comment, unless the stored message ends with it. */
export function reasonOf({
  data,
  message,
}: TypedTimelineEntry): string | undefined {
  const reason = data && 'reason' in data ? data.reason : undefined;
  const text = data && 'comment' in data ? data.comment : reason;
  return text && !message.endsWith(text) ? text : undefined;
}
