import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  TimelineKind,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Tone } from '../../model/tones';

const TONES: Partial<Record<TimelineKind, Tone>> = {
  'promotion.created': 'waiting',
  // The steps have finished, which says nothing about health yet.
  'promotion.succeeded': 'met',
  'promotion.failed': 'danger',
  'promotion.errored': 'danger',
  'promotion.aborted': 'warning',
  'promotion.abortRequested': 'warning',
  'promotion.declined': 'warning',
  'promotion.planChanged': 'warning',
  'stage.verified': 'success',
  'stage.failed': 'danger',
  'stage.warned': 'warning',
  // Like a promotion that has succeeded, it says nothing about health yet.
  'stage.released': 'met',
  'stage.madeExternal': 'info',
  'stage.changedOutside': 'warning',
  'stage.revertedOutside': 'warning',
  'task.failed': 'danger',
  'rollout.advanced': 'info',
  'run.rerun': 'info',
  'run.aborted': 'warning',
  'freight.cleared': 'warning',
  'freight.rejected': 'warning',
  'freight.retracted': 'warning',
  'freight.withdrawn': 'warning',
  'gate.approved': 'met',
  'gate.rejected': 'warning',
  'gate.overridden': 'warning',
  'hold.set': 'warning',
  'freeze.set': 'warning',
  'rollback.refused': 'danger',
};

export function historyTone({
  kind,
  data,
}: Pick<TypedTimelineEntry, 'kind'> & { data?: object }): Tone {
  if (
    kind === 'stage.released' &&
    data &&
    ('rolledBack' in data || 'unmet' in data)
  ) {
    return 'warning';
  }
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

/** Returns the user's reason, unless messages of the entry's kind include it. */
export function reasonOf(entry: TypedTimelineEntry): string | undefined {
  const { kind, data } = entry;
  const isInMessage =
    kind === 'gate.overridden' ||
    (kind === 'hold.set' && data?.cause === 'outsideChange');
  return data && 'reason' in data && !isInMessage ? data.reason : undefined;
}
