import { KeyedThrottle } from './KeyedThrottle';

afterEach(() => jest.useRealTimers());

it('runs the first call immediately and coalesces the rest after the cooldown', async () => {
  jest.useFakeTimers();
  const failed = jest.fn();
  const work = jest
    .fn()
    .mockRejectedValueOnce(new Error('No.'))
    .mockResolvedValue(undefined);
  const throttle = new KeyedThrottle(1_000, failed);
  await Promise.all(Array.from({ length: 500 }, () => throttle.run('a', work)));
  expect(work).toHaveBeenCalledTimes(1);
  await jest.advanceTimersByTimeAsync(10_000);
  expect(work).toHaveBeenCalledTimes(2);
  expect(failed).toHaveBeenCalledTimes(1);
});
