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
    const agenda = new DueWorkScanner({
      found,
      logger: mockServices.logger.mock(),
      now: () => {
        clock += 1;
        return new Date(clock);
      },
      intervalMs: 60_000,
    });
    agenda.start({
      due: async now =>
        dueAt <= now.getTime() ? [{ kind: 'pipeline', id: 'a' }] : [],
      nextDueAt: async now =>
        dueAt > now.getTime() ? new Date(dueAt).toISOString() : undefined,
    });
    await seen;
    await agenda.stop();
    expect(clock).toBeLessThan(60_000);
  });
});
