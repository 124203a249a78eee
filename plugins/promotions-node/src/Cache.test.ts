import { Cache, CacheBudget, ResultCache } from './Cache';

const KB = 1_000;

let budget: CacheBudget;

beforeEach(() => {
  budget = new CacheBudget(100 * KB);
});

function fill(cache: Cache<string>, count: number) {
  for (let n = 0; n < count; n++) {
    cache.set(`key-${n}`, 'x'.repeat(KB));
  }
}

const countOf = (cache: Cache<string>) => [...cache.values()].length;

describe('Cache', () => {
  it('keeps all caches together within the budget', () => {
    const caches = [
      new Cache<string>({ budget }),
      new Cache<string>({ budget }),
    ];
    caches.forEach(cache => fill(cache, 1_000));

    const [first, second] = caches.map(countOf);
    expect(first + second).toBeLessThan(100);
    expect(Math.min(first, second)).toBeGreaterThan(30);
    expect(caches[0].has('key-999')).toBe(true);
    expect(caches[0].has('key-0')).toBe(false);
  });

  it('limits the number of empty entries', () => {
    const cache = new Cache<string>({ budget });
    for (let n = 0; n < 10_000; n++) {
      cache.set(`${n}`, '');
    }

    expect(countOf(cache)).toBeLessThan(1_000);
  });

  it('does not let a busy cache displace a small one', () => {
    const small = new Cache<string>({ budget });
    fill(small, 5);
    fill(new Cache({ budget }), 1_000);

    expect(countOf(small)).toBe(5);
  });

  it('counts a replaced entry once, with its new size', () => {
    const cache = new Cache<string>({ budget });
    cache.set('first', 'value');
    for (let n = 0; n < 1_000; n++) {
      cache.set('replaced', 'value', KB);
    }
    expect(cache.has('first')).toBe(true);

    cache.set('replaced', 'value', 60 * KB);
    expect(cache.has('replaced')).toBe(false);
    expect(cache.has('first')).toBe(true);
  });
});

describe('ResultCache', () => {
  it('shares a pending result, and retries a failure', async () => {
    const cache = new ResultCache<string>({ budget });
    const load = jest
      .fn()
      .mockRejectedValueOnce(new Error('Unavailable'))
      .mockResolvedValue('value');

    await expect(cache.get('key', load)).rejects.toThrow('Unavailable');
    await Promise.all([cache.get('key', load), cache.get('key', load)]);
    expect(await cache.get('key', load)).toBe('value');
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('counts the size of a result when it arrives', async () => {
    const cache = new ResultCache<string>({ budget });
    const load = jest.fn(async () => 'x'.repeat(60 * KB));

    await cache.get('key', load);
    await cache.get('key', load);
    expect(load).toHaveBeenCalledTimes(2);
  });
});
