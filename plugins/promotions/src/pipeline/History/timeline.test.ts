import { TimelineEntry } from '@promotions/backstage-plugin-promotions-common';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/internal';
import { makeDecision } from '../../__testUtils__/build';
import {
  decisionOf,
  decisionLabelKey,
  historyTone,
  reasonOf,
} from './timeline';

const entry = (changes: Partial<TimelineEntry> = {}) =>
  ({
    id: '01',
    at: '2026-03-01T12:00:00.000Z',
    kind: 'promotion.created',
    actor: 'user:default/jane',
    message: 'The promotion of calm-fox to prod was requested.',
    ...changes,
  }) as TypedTimelineEntry;

describe('timeline entry', () => {
  it.each([
    ['stage.verified', 'success'],
    ['promotion.succeeded', 'met'],
    ['gate.approved', 'met'],
    ['gate.rejected', 'warning'],
    ['freight.rejected', 'warning'],
    ['gate.overridden', 'warning'],
    ['promotion.failed', 'danger'],
    ['promotion.started', 'neutral'],
    ['something.new', 'neutral'],
    ['constructor', 'neutral'],
  ])('of kind %s has the tone %s', (kind, tone) => {
    expect(historyTone(entry({ kind }))).toBe(tone);
  });

  it('returns the recorded decision, if any', () => {
    const decision = makeDecision('prod', 'calm-fox');
    expect(decisionOf(entry({ data: { decision } }))).toBe(decision);
    expect(decisionOf(entry())).toBe(undefined);
  });

  it('labels the decision by entry kind', () => {
    expect(decisionLabelKey({ kind: 'promotion.started' })).toBe('letThrough');
    expect(decisionLabelKey({ kind: 'gate.overridden' })).toBe('passedOver');
    expect(decisionLabelKey({ kind: 'promotion.created' })).toBe('stood');
  });

  it('returns the reason unless messages of that kind include it', () => {
    const reason = 'Release of the week';
    expect(reasonOf(entry({ data: { reason } }))).toBe(reason);
    expect(reasonOf(entry({ kind: 'gate.overridden', data: { reason } }))).toBe(
      undefined,
    );
    expect(
      reasonOf(entry({ data: { reason: 'prod' }, message: 'Sent to prod.' })),
    ).toBe('prod');
    expect(reasonOf(entry({ data: { reason: undefined } }))).toBe(undefined);
  });
});
