import { act, renderHook } from '@testing-library/react';
import { useIsPageStale } from './staleness';
import { usePolling } from './usePolling';

let visibility: DocumentVisibilityState;

function show(state: DocumentVisibilityState) {
  visibility = state;
  act(() => {
    document.dispatchEvent(new Event('visibilitychange'));
  });
}

const advance = (ms: number) =>
  act(async () => {
    await jest.advanceTimersByTimeAsync(ms);
  });

beforeEach(() => {
  // These tests count milliseconds, so the clock must not run by itself.
  // React's `act` waits for `setImmediate`.
  jest.useFakeTimers({ doNotFake: ['setImmediate', 'queueMicrotask'] });
  visibility = 'visible';
  jest
    .spyOn(document, 'visibilityState', 'get')
    .mockImplementation(() => visibility);
});

function poll(
  load: () => Promise<string>,
  interval: (data?: string) => number | undefined = () => 3000,
) {
  return renderHook(({ key }) => usePolling({ key, load, interval }), {
    initialProps: { key: 'a' },
  });
}

describe('polling', () => {
  it('loads immediately and after each interval', async () => {
    const load = jest.fn().mockResolvedValue('one');
    const { result } = poll(load);
    expect(result.current.loading).toBe(true);
    await advance(0);
    expect(result.current).toMatchObject({ data: 'one', loading: false });
    load.mockResolvedValue('two');
    await advance(3000);
    expect(result.current.data).toBe('two');
    expect(load).toHaveBeenCalledTimes(2);
  });

  it.each([
    [2_000, 30],
    [3_000, 7],
    [15_000, 2],
    [60_000, 1],
  ])(
    'with an interval of %d ms, makes at most %d requests a minute while the user is inactive',
    async (ms, perMinute) => {
      const load = jest.fn().mockResolvedValue('one');
      poll(load, () => ms);
      await advance(120_000);
      load.mockClear();
      await advance(9 * 60_000);
      expect(Math.ceil(load.mock.calls.length / 9)).toBe(perMinute);
    },
  );

  it('catches up as soon as the user returns', async () => {
    const load = jest.fn().mockResolvedValue('one');
    const { result } = poll(load);
    await advance(121_000);
    load.mockClear().mockResolvedValue('two');
    document.dispatchEvent(new Event('pointermove'));
    document.dispatchEvent(new Event('pointermove'));
    await advance(0);
    expect(result.current.data).toBe('two');
    await advance(3000);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('pauses while the page is hidden and resumes when it is visible', async () => {
    const load = jest.fn().mockResolvedValue('one');
    poll(load);
    await advance(0);
    show('hidden');
    await advance(60_000);
    expect(load).toHaveBeenCalledTimes(1);
    show('visible');
    await advance(0);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('retains the last data and marks the page while requests fail', async () => {
    const load = jest.fn().mockResolvedValueOnce('one');
    const { result } = poll(load);
    await advance(0);
    load.mockRejectedValueOnce(new Error('gone'));
    await advance(3000);
    const isStale = renderHook(useIsPageStale).result;
    expect(result.current).toMatchObject({ data: 'one', error: undefined });
    expect(isStale.current).toBe(true);
    load.mockResolvedValue('two');
    await advance(6000);
    expect(result.current.data).toBe('two');
    expect(isStale.current).toBe(false);
  });

  it('backs off while requests fail', async () => {
    const load = jest.fn().mockRejectedValue(new Error('gone'));
    poll(load);
    await advance(60_000);
    // At 0, 6, 18 and 42 seconds.
    expect(load).toHaveBeenCalledTimes(4);
  });

  it('stops when the interval is undefined', async () => {
    const load = jest.fn().mockResolvedValue('ended');
    poll(load, data => (data === 'ended' ? undefined : 3000));
    await advance(60_000);
    expect(load).toHaveBeenCalledTimes(1);
  });

  it('coalesces refreshes while a request is in flight', async () => {
    const resolvers: Array<(value: string) => void> = [];
    const load = jest.fn(
      () => new Promise<string>(resolve => resolvers.push(resolve)),
    );
    const { result } = poll(load);
    act(() => {
      result.current.refresh();
      result.current.refresh();
    });
    expect(load).toHaveBeenCalledTimes(1);
    resolvers[0]('one');
    await advance(0);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('ignores the response for a previous key', async () => {
    const resolvers: Array<(value: string) => void> = [];
    const load = jest.fn(
      () => new Promise<string>(resolve => resolvers.push(resolve)),
    );
    const { result, rerender } = poll(load);
    rerender({ key: 'b' });
    resolvers[0]('of a');
    await advance(0);
    expect(result.current.data).toBeUndefined();
    resolvers[1]('of b');
    await advance(0);
    expect(result.current.data).toBe('of b');
  });

  it('does not re-render for an equal response', async () => {
    const load = jest.fn(async () => ['one']);
    const { result } = renderHook(() =>
      usePolling({
        key: 'a',
        load,
        interval: () => 3000,
        same: (a, b) => a[0] === b[0],
      }),
    );
    await advance(0);
    const first = result.current.data;
    await advance(3000);
    expect(load).toHaveBeenCalledTimes(2);
    expect(result.current.data).toBe(first);
  });

  it('stops on unmount', async () => {
    const load = jest.fn().mockResolvedValue('one');
    const { unmount } = poll(load);
    await advance(0);
    unmount();
    await advance(60_000);
    expect(load).toHaveBeenCalledTimes(1);
  });
});
