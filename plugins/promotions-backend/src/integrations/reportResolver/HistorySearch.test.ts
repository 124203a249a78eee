import { mockServices } from '@backstage/backend-test-utils';
import { cacheBudget } from '@promotions/backstage-plugin-promotions-node/internal';
import { pipeline } from '@promotions/testkit/fixtures';
import { outboundTo } from '@promotions/testkit/engine';
import { HistorySearch } from './HistorySearch';
import { EngineSnapshot } from '../../engine/administration/rules';

/** The first search never finishes. */
async function setUp() {
  const held = jest
    .fn()
    .mockReturnValueOnce(new Promise(() => {}))
    .mockResolvedValue(['old']);
  const logger = mockServices.logger.mock();
  const readCommits = jest.fn().mockResolvedValue(new Map());
  const histories = new HistorySearch({
    store: {
      readSnapshot: jest.fn().mockResolvedValue({ pipeline: pipeline() }),
    },
    readCommits,
    histories: () => [{ held }],
    outboundFor: () => outboundTo(),
    onResult: () => {},
    timeoutMs: 1_000,
    now: () => new Date(),
    logger,
  });
  const ask = async () => {
    void histories.request('p', [
      { commit: 'new', among: [{ repository: 'shop', commit: 'old' }] },
    ]);
    await jest.advanceTimersByTimeAsync(0);
  };
  await ask();
  const { signal } = held.mock.calls[0][0];
  return { histories, held, readCommits, ask, logger, signal };
}

describe('a history search that ignores its signal', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('is retried after the timeout', async () => {
    const { histories, ask, logger, signal } = await setUp();
    await ask();
    expect(histories.resultsFor('p')).toBeUndefined();
    await jest.advanceTimersByTimeAsync(1_000);
    expect(signal.aborted).toBe(true);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.any(String),
      new Error('Timed out after 1000 ms.'),
    );
    await ask();
    expect(Object.values(histories.resultsFor('p') ?? {})).toEqual([
      { contains: ['old'] },
    ]);
  });

  it('delays passes only until a deadline that they share', async () => {
    const { histories } = await setUp();
    const snapshot = { pipelineId: 'p' } as EngineSnapshot;
    const among = [{ repository: 'shop', commit: 'old' }];
    const done = jest.fn();
    await jest.advanceTimersByTimeAsync(400);
    void histories.read(snapshot, [{ commit: 'new', among }], 500).then(done);
    await jest.advanceTimersByTimeAsync(99);
    expect(done).not.toHaveBeenCalled();
    await jest.advanceTimersByTimeAsync(1);
    expect(done).toHaveBeenCalledWith({ pipelineId: 'p', readings: {} });
  });

  it('clears its timer on stop', async () => {
    const { histories, signal } = await setUp();
    histories.stop();
    await jest.advanceTimersByTimeAsync(0);
    expect(signal.aborted).toBe(true);
    expect(jest.getTimerCount()).toBe(0);
  });
});

describe('a commit that arrives during its search', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('has the version in its files, not that of its ancestor', async () => {
    const { histories, readCommits } = await setUp();
    const fields = { freight: ['edited'] };
    readCommits
      .mockResolvedValueOnce(new Map([['late', undefined]]))
      .mockResolvedValueOnce(new Map([['late', fields]]));

    await histories.request('other', [
      {
        commit: 'late',
        place: { stage: 'dev', target: 'web' },
        among: [{ repository: 'shop', commit: 'old' }],
      },
    ]);

    expect(Object.values(histories.resultsFor('other')!)).toEqual([fields]);
  });
});

describe('history searches under load', () => {
  const { bytes } = cacheBudget;
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => {
    jest.useRealTimers();
    cacheBudget.bytes = bytes;
  });
  const lookupIn = (repository: string) => ({
    commit: 'new',
    among: [{ repository, commit: 'old' }],
  });

  it('do not time out while they wait for each other', async () => {
    const { histories, held } = await setUp();
    let last: Promise<unknown> = Promise.resolve();
    held.mockImplementation(() => {
      last = last.then(() => new Promise(done => setTimeout(done, 40)));
      return last.then(() => ['old']);
    });
    const ids = Array.from({ length: 100 }, (_, n) => `p${n}`);

    ids.forEach(id => void histories.request(id, [lookupIn('deploy')]));
    await jest.advanceTimersByTimeAsync(5_000);

    expect(ids.filter(id => !histories.resultsFor(id))).toEqual([]);
  });

  it('of a repository that hangs fail together, and delay no other', async () => {
    const { histories, held } = await setUp();
    held.mockImplementation(async ({ repository }) =>
      repository === 'down' ? new Promise(() => {}) : ['old'],
    );
    for (let n = 0; n < 100; n++) {
      void histories.request(`p${n}`, [lookupIn('down')]);
    }

    await histories.request('other', [lookupIn('up')]);
    expect(histories.resultsFor('other')).toBeDefined();

    await jest.advanceTimersByTimeAsync(1_000);
    expect(histories.hasFailed('p99', lookupIn('down'))).toBe(true);
  });

  it('keep a result for its pass although the caches are full', async () => {
    const { histories } = await setUp();
    cacheBudget.bytes = 0;
    await histories.request('other', [lookupIn('deploy')]);
    expect(histories.resultsFor('other')).toBeDefined();
  });
});
