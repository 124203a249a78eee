import { createMockDirectory } from '@backstage/backend-test-utils';
import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { Bench } from '../worker/__testUtils__/bench';

const MINUTE = 60_000;
const START = Date.parse('2026-01-10T12:00:00Z');
const at = (minutes: number) =>
  new Date(START + minutes * MINUTE).toISOString();

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

/** A step with a default timeout of 30 minutes, which is polled every 10. */
function polling(
  waitAt: (minutes: number) => StepRecord['waitingFor'] | 'done',
  retry = {},
) {
  const runner = bench.runner(
    'sync',
    ({ now }) => {
      const waitingFor = waitAt((now().getTime() - START) / MINUTE);
      return waitingFor === 'done'
        ? { status: 'Succeeded' }
        : { status: 'Running', retryAfterMs: 10 * MINUTE, waitingFor };
    },
    { defaults: { timeout: 30 * MINUTE } },
  );
  return bench.host([{ uses: 'sync', retry }], { runners: [runner] });
}

describe('a closed window', () => {
  it('does not use up the default timeout', async () => {
    const host = polling(minutes => (minutes < 600 ? 'window' : 'done'));
    expect(await host.untilItEnds()).toEqual({ phase: 'Succeeded' });
    expect(host.saved.at(-2)).toMatchObject({
      waitingFor: 'window',
      waitingSince: at(0),
    });
    expect(host.steps[0].waitingFor).toBeUndefined();
    expect(host.steps[0].resumedAt).toBe(at(600));
  });

  it('leaves the rest of the default timeout, however often it closes', async () => {
    const host = polling(minutes =>
      [0, 100, 200].includes(minutes) ? undefined : 'window',
    );
    expect(await host.untilItEnds()).toEqual({ phase: 'Errored' });
    expect(host.steps[0]).toMatchObject({
      message: expect.stringContaining('timed out after 30m'),
      finishedAt: at(210),
    });
  });

  it('counts toward a timeout that the document sets', async () => {
    const host = polling(() => 'window', { timeout: 45 * MINUTE });
    expect(await host.untilItEnds()).toEqual({ phase: 'Errored' });
    expect(host.steps[0].finishedAt).toBe(at(45));
    expect(host.steps[0].waitingFor).toBeUndefined();
  });
});

it('counts a wait for a person toward the default timeout', async () => {
  const host = polling(minutes => (minutes < 20 ? 'person' : undefined));
  expect(await host.untilItEnds()).toEqual({ phase: 'Errored' });
  expect(host.steps[0]).toMatchObject({
    resumedAt: at(20),
    finishedAt: at(30),
  });
});
