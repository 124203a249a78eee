import { setTimeout as sleep } from 'node:timers/promises';
import { SimulatedClock } from './SimulatedClock';

const day = (n: number) => new Date(Date.UTC(2020, 0, n));

describe('SimulatedClock', () => {
  it('skips ahead only when all stories wait', async () => {
    const clock = new SimulatedClock(day(1));
    const events: string[] = [];
    const record = (name: string) =>
      events.push(`${name} ${new Date(clock.now()).getUTCDate()}`);
    await clock.run([
      async () => {
        await clock.until(day(9));
        record('waiting');
      },
      async () => {
        await sleep(10);
        record('busy');
        await clock.until(day(5));
        record('busy');
      },
    ]);
    expect(events).toEqual(['busy 1', 'busy 5', 'waiting 9']);
  });

  it('never goes back, and never passes the real time', async () => {
    const clock = new SimulatedClock(day(5));
    await clock.run([() => clock.until(day(1))]);
    expect(clock.now()).toBeGreaterThanOrEqual(day(5).getTime());
    await clock.run([() => clock.until(new Date(Date.now() + 60_000))]);
    expect(clock.now()).toBeLessThanOrEqual(Date.now());
  });
});
