import type { TimelineKind } from '@promotions/backstage-plugin-promotions-common/internal';
import { PromotionsEvent, PromotionsEventPayload } from './changeEvents';

const event: PromotionsEvent = {
  id: '01',
  pipelineId: 'p',
  entityRef: 'component:default/shop',
  kind: 'stage.verified',
  at: '2026-03-01T12:00:00.000Z',
  actor: 'promotions',
};

describe('the kind of an event', () => {
  it('is checked in a PromotionsEvent', () => {
    // @ts-expect-error There is no such kind.
    expect(event.kind === 'stage.verifed').toBe(false);
    // @ts-expect-error This kind only notifies users.
    expect(event.kind === 'approval.asked').toBe(false);
  });

  it('is one of exactly the kinds of timeline entries', () => {
    // Each assignment compiles only if its target has all kinds of its source.
    const timelineKind: TimelineKind = event.kind;
    const eventKind = (kind: TimelineKind): PromotionsEvent['kind'] => kind;
    expect(eventKind(timelineKind)).toBe('stage.verified');
  });

  it('is any string in a PromotionsEventPayload', () => {
    const payloads: PromotionsEventPayload[] = [event, { ...event, kind: 'x' }];
    expect(payloads.map(({ kind }) => kind === 'x')).toEqual([false, true]);
  });
});
