import { mockServices } from '@backstage/backend-test-utils';
import { NewLogLine } from '../../database/Store';
import { DEFAULT_LOG_LIMITS } from '../../database/steps/stepLogs';
import { LogSink } from './LogSink';
import { Mask } from '../secrets/Mask';

const { logLines: MAX_LINES, logLineLength: MAX_LINE_LENGTH } =
  DEFAULT_LOG_LIMITS;

const AT = '2026-01-10T12:00:00.000Z';
const STEP = { index: 2, attempts: 3 };

function sinkTo(append: (lines: NewLogLine[]) => Promise<void>) {
  const logger = mockServices.logger.mock();
  const sink = new LogSink({ append, now: () => new Date(AT), logger });
  return { sink, logger, steps: sink.loggerFor(STEP, logger) };
}

describe('LogSink', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  const stored: NewLogLine[] = [];
  const append = async (lines: NewLogLine[]) => {
    stored.push(...lines);
  };
  beforeEach(() => {
    stored.length = 0;
  });

  it('stores lines within 500 ms and forwards them to the backend log', async () => {
    const { logger, steps } = sinkTo(append);
    steps.info('Cloning', { url: 'https://git.example.com' });
    steps.child({ branch: 'main' }).warn('Slow');
    expect(stored).toEqual([]);
    await jest.advanceTimersByTimeAsync(500);
    expect(stored).toEqual([
      {
        step: 2,
        attempt: 3,
        at: AT,
        level: 'info',
        message: 'Cloning {"url":"https://git.example.com"}',
      },
      expect.objectContaining({
        level: 'warn',
        message: 'Slow {"branch":"main"}',
      }),
    ]);
    expect(logger.info).toHaveBeenCalledWith('Cloning', {
      url: 'https://git.example.com',
    });
    expect(logger.child).toHaveBeenCalledWith({ branch: 'main' });
  });

  it("keeps a step's error out of the backend's errors", async () => {
    const { sink, logger, steps } = sinkTo(append);
    steps.error('Smoke test failed');
    await sink.flush();
    expect(stored).toMatchObject([{ level: 'error' }]);
    expect(logger.error).not.toHaveBeenCalled();
    expect(logger.info).toHaveBeenCalledWith('Smoke test failed', undefined);
  });

  it('stores lines immediately when the buffer is full or flushed', async () => {
    const { sink, steps } = sinkTo(append);
    Array.from({ length: 200 }, (_, i) => steps.debug(`line ${i}`));
    await Promise.resolve();
    expect(stored).toHaveLength(200);
    steps.error('The last one');
    await sink.flush();
    expect(stored.at(-1)).toMatchObject({ message: 'The last one' });
  });

  it('includes error messages and masks secrets', async () => {
    const { sink, steps } = sinkTo(append);
    const masked = new Mask(['s3cret-value']).logger(steps);
    masked.error(
      'It broke with s3cret-value:',
      new Error('no way', { cause: new Error('of s3cret-value') }),
    );
    masked.info('And again', { token: 's3cret-value' });
    await sink.flush();
    expect(stored[0].message).toBe('It broke with ***: no way: of ***');
    expect(JSON.stringify(stored)).not.toContain('s3cret');
  });

  it('keeps the order of lines logged during a write', async () => {
    let resume = () => {};
    const { sink, steps } = sinkTo(async lines => {
      await new Promise<void>(resolve => {
        resume = resolve;
      });
      await append(lines);
    });
    steps.info('1');
    const first = sink.flush();
    await Promise.resolve();
    steps.info('2');
    const second = sink.flush();
    resume();
    await first;
    await jest.advanceTimersByTimeAsync(0);
    resume();
    await second;
    expect(stored.map(({ message }) => message)).toEqual(['1', '2']);
  });

  it('retries a failed write', async () => {
    let failures = 2;
    const { logger, steps } = sinkTo(async lines => {
      failures -= 1;
      if (failures >= 0) {
        throw new Error('The database is unavailable.');
      }
      await append(lines);
    });
    steps.info('1');
    await jest.advanceTimersByTimeAsync(500);
    steps.info('2');
    await jest.advanceTimersByTimeAsync(1_000);
    expect(stored.map(({ message }) => message)).toEqual(['1', '2']);
    expect(logger.warn).toHaveBeenCalledTimes(2);
  });

  it('limits the buffer and reports dropped lines', async () => {
    let unavailable = true;
    const { sink, steps } = sinkTo(async lines => {
      if (unavailable) {
        throw new Error('The database is unavailable.');
      }
      await append(lines);
    });
    for (let i = 0; i < 3_000; i++) {
      steps.info('x'.repeat(MAX_LINE_LENGTH));
    }
    unavailable = false;
    await sink.flush();
    await sink.flush();
    const last = stored.at(-1);
    expect(stored.length).toBeLessThan(1_100);
    expect(last).toMatchObject({ level: 'warn' });
    expect(last?.message).toBe(
      `${
        3_000 - stored.length + 1
      } lines were dropped because they were logged faster than they could be stored.`,
    );
    steps.info('Later');
    await sink.flush();
    expect(stored.at(-1)).toMatchObject({ message: 'Later' });
  });

  it('sends one line over the limit to signal truncation', async () => {
    const { sink, steps } = sinkTo(append);
    for (let i = 0; i < MAX_LINES + 100; i++) {
      steps.info('x');
      if (i % 100 === 0) {
        await sink.flush();
      }
    }
    await sink.flush();
    expect(stored).toHaveLength(MAX_LINES + 1);
  });
});
