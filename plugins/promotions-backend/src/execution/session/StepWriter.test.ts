import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { StepWriter } from './StepWriter';

const step = (index: number, state: StepRecord['state']): StepRecord => ({
  index,
  id: `step-${index}`,
  uses: 'any',
  state,
  attempts: 1,
  consecutiveErrors: 0,
});

describe('StepWriter', () => {
  afterEach(() => jest.useRealTimers());

  function setUp() {
    const stored: string[] = [];
    let failures = 0;
    const writer = new StepWriter(async steps => {
      if (failures > 0) {
        failures -= 1;
        throw new Error('The database is unavailable.');
      }
      stored.push(steps.map(({ id, state }) => `${id} ${state}`).join(', '));
    });
    return { stored, writer, failOnce: () => (failures = 1) };
  }

  it('batches the latest state of deferred steps with the next write', async () => {
    const { stored, writer } = setUp();
    await writer.save([step(0, 'Running')], true);
    await writer.save([step(0, 'Succeeded')], true);
    expect(stored).toEqual([]);
    await writer.save([step(1, 'Running')]);
    expect(stored).toEqual(['step-0 Succeeded, step-1 Running']);
    await writer.flush();
    expect(stored).toHaveLength(1);
  });

  it('flushes a deferred step after 500 ms', async () => {
    jest.useFakeTimers();
    const { stored, writer } = setUp();
    await writer.save([step(0, 'Running')], true);
    await jest.advanceTimersByTimeAsync(500);
    expect(stored).toEqual(['step-0 Running']);
  });

  it('keeps steps after a failed write', async () => {
    const { stored, writer, failOnce } = setUp();
    await writer.save([step(0, 'Succeeded')], true);
    failOnce();
    await expect(writer.save([step(1, 'Running')])).rejects.toThrow(
      'unavailable',
    );
    await writer.flush();
    expect(stored).toEqual(['step-0 Succeeded, step-1 Running']);
  });
});
