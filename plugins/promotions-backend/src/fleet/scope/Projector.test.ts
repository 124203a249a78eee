import { Projector } from './Projector';

describe('Projector', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  function setUp() {
    const ends: Array<() => void> = [];
    const work = new Projector(async function* round() {
      yield await new Promise<void>(resolve => ends.push(resolve));
    });
    return { work, ends };
  }

  it('makes only the first reader wait for a long round', async () => {
    const { work, ends } = setUp();
    const results: boolean[] = [];
    const read = () => work.catchUpWithin(2000).then(it => results.push(it));
    read();
    await jest.advanceTimersByTimeAsync(1999);
    expect(results).toEqual([]);
    await jest.advanceTimersByTimeAsync(1);
    read();
    read();
    await jest.advanceTimersByTimeAsync(1);
    expect(results).toEqual([false, false, false]);

    for (const round of [0, 1]) {
      ends[round]();
      await jest.advanceTimersByTimeAsync(1);
    }
    expect(ends).toHaveLength(2);
    read();
    await jest.advanceTimersByTimeAsync(1999);
    ends[2]();
    await jest.advanceTimersByTimeAsync(0);
    expect(results[3]).toBe(true);
  });

  it('rejects a round that was stopped', async () => {
    const { work, ends } = setUp();
    const round = work.catchUp();
    await jest.advanceTimersByTimeAsync(0);
    ends[0]();
    await work.stop();
    await expect(round).rejects.toThrow('shutting down');
  });
});
