import { mockServices } from '@backstage/backend-test-utils';
import { DueWorkScanner } from './DueWorkScanner';

describe('the due work scanner', () => {
  it('finds work that becomes due between its two queries', async () => {
    // The clock advances on every read.
    let clock = 1_000;
    const dueAt = 1_002;
    let found = () => {};
    const seen = new Promise<void>(resolve => {
      found = resolve;
    });
    const scanner = new DueWorkScanner({
      found,
      logger: mockServices.logger.mock(),
      now: () => {
        clock += 1;
        return new Date(clock);
      },
      intervalMs: 60_000,
    });
    scanner.start({
      due: async now =>
        dueAt <= now.getTime() ? [{ kind: 'pipeline', id: 'a' }] : [],
      nextDueAt: async now =>
        dueAt > now.getTime() ? new Date(dueAt).toISOString() : undefined,
    });
    await seen;
    await scanner.stop();
    expect(clock).toBeLessThan(60_000);
  });

  it('keeps scanning when the clock jumps ahead during a scan', async () => {
    const HOUR_MS = 3_600_000;
    let clock = 0;
    let found: (work: unknown) => void = () => {};
    const seen = new Promise(resolve => {
      found = resolve;
    });
    const scanner = new DueWorkScanner({
      found,
      logger: mockServices.logger.mock(),
      now: () => new Date(clock),
      intervalMs: 10,
    });
    scanner.start({
      due: async () => {
        if (clock > 0) {
          return [{ kind: 'pipeline', id: 'a' }];
        }
        scanner.schedule(new Date(HOUR_MS).toISOString());
        clock = 2 * HOUR_MS;
        return [];
      },
      nextDueAt: async () => undefined,
    });
    expect(await seen).toEqual([{ kind: 'pipeline', id: 'a' }]);
    await scanner.stop();
  });
});
