import {
  Decision,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { Tone } from '../../model/tones';

const TONES: Readonly<Record<string, Tone>> = {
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

export function historyTone({ kind }: Pick<TimelineEntry, 'kind'>): Tone {
  return Object.hasOwn(TONES, kind) ? TONES[kind] : 'neutral';
}

export function decisionOf({ data }: TimelineEntry): Decision | undefined {
  const decision = data?.decision;
  return isDecision(decision) ? decision : undefined;
}

function isDecision(value: unknown): value is Decision {
  return (
    typeof value === 'object' &&
    value !== null &&
    'verdict' in value &&
    'requirements' in value &&
    Array.isArray(value.requirements)
  );
}

export function decisionLabelKey({
  kind,
}: Pick<TimelineEntry, 'kind'>): 'letThrough' | 'passedOver' | 'stood' {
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

/**
 * Returns the user's reason or comment, unless the message already contains it.
 */
export function reasonOf({ data, message }: TimelineEntry): string | undefined {
  const reason = data?.reason ?? data?.comment;
  return typeof reason === 'string' && reason && !message.includes(reason)
    ? reason
    : undefined;
}
