import {
  NewTimelineEntry,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { dataOf, OutboxMessage, toMessage } from './outboxMessages';

const fields = {
  id: '01',
  at: '2026-03-01T12:00:00.000Z',
  actor: 'promotions',
  message: 'It happened.',
};

const failed: TypedTimelineEntry = {
  ...fields,
  kind: 'stage.failed',
  data: { run: 'r1', round: 1, members: ['f1', 'f2'] },
};

describe('an outbox message', () => {
  it('has the forwarded fields, whatever their size', () => {
    const data = { key: 'k', topic: 't'.repeat(300), payload: '{}' };
    expect(toMessage({ ...fields, kind: 'step.published', data })).toEqual({
      ...fields,
      kind: 'step.published',
      data: { topic: data.topic, payload: '{}' },
    });
    expect(dataOf(toMessage(failed), 'stage.failed')).toEqual({
      members: ['f1', 'f2'],
    });
    expect(dataOf(toMessage(failed), 'rollback.refused')).toBeUndefined();
  });

  it('does not compile with a reader of a dropped or unknown field', () => {
    const read = (message: OutboxMessage) => [
      // @ts-expect-error The timeline has this field, but the outbox does not.
      message.kind === 'stage.failed' && message.data?.run,
      // @ts-expect-error The same field, through the accessor.
      dataOf(message, 'stage.failed')?.run,
      // @ts-expect-error This kind forwards no data.
      message.kind === 'promotion.started' && message.data?.decision,
      // @ts-expect-error This kind is not on the timeline, and has no data.
      message.kind === 'approval.asked' && message.data?.gate,
      // @ts-expect-error The kind has not been narrowed.
      message.data?.to,
      // @ts-expect-error There is no such kind.
      message.kind === 'stage.faild',
    ];
    expect(read(toMessage(failed)).filter(Boolean)).toEqual([]);
  });

  it('cannot be replaced with a timeline entry, even in a test', () => {
    const bypass = (entry: TypedTimelineEntry): OutboxMessage =>
      // @ts-expect-error An entry has data that the outbox drops.
      entry;
    expect(bypass(failed)).not.toEqual(toMessage(failed));
  });
});

it('does not compile a timeline entry that does not match its kind', () => {
  const { id: _, ...entry } = fields;
  const entries: NewTimelineEntry[] = [
    // @ts-expect-error There is no such kind.
    { ...entry, kind: 'stage.faild' },
    // @ts-expect-error The data is missing.
    { ...entry, kind: 'document.changed' },
    // @ts-expect-error The field is unknown.
    { ...entry, kind: 'document.changed', data: { ref: 'a', url: 'b' } },
    // @ts-expect-error This kind is not on the timeline.
    { ...entry, kind: 'approval.asked' },
  ];
  expect(entries).toHaveLength(4);
});
