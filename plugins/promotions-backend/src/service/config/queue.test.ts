import { ConfigReader } from '@backstage/config';
import { readQueue } from './queue';

const read = (promotions: object) =>
  readQueue(new ConfigReader(JSON.parse(JSON.stringify(promotions))));

describe('readQueue', () => {
  it('has defaults', () => {
    expect(readQueue(undefined)).toEqual({
      queue: { listen: true, pollMs: 500 },
      health: { behindAfterMs: 60_000 },
    });
  });

  it('reads the schema, listen and poll settings', () => {
    expect(
      read({
        queue: { schema: 'work', listen: false, poll: '2s' },
        health: { behindAfter: { minutes: 5 } },
      }),
    ).toEqual({
      queue: { schema: 'work', listen: false, pollMs: 2_000 },
      health: { behindAfterMs: 300_000 },
    });
  });

  it.each([
    [{ queue: { schema: 'a"b' } }, 'promotions.queue.schema'],
    [{ queue: { schema: 7 } }, 'promotions.queue.schema'],
    [{ queue: { schema: 'x'.repeat(51) } }, 'promotions.queue.schema'],
    [{ queue: { listen: 'yes' } }, 'promotions.queue.listen'],
    [{ queue: { poll: '1ms' } }, 'promotions.queue.poll'],
    [{ queue: { size: 5 } }, 'promotions.queue.size'],
    [{ health: { behindAfter: 'soon' } }, 'promotions.health.behindAfter'],
  ])('names the invalid key in %j', (promotions, key) => {
    expect(() => read(promotions)).toThrow(`Invalid configuration: ${key}: `);
  });
});
