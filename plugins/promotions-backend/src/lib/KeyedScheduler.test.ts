import { KeyedScheduler } from './KeyedScheduler';

const tick = () => new Promise(resolve => setTimeout(resolve, 5));

describe('KeyedScheduler', () => {
  it('runs a job immediately and then at its interval', async () => {
    const scheduler = new KeyedScheduler(2);
    const at: number[] = [];
    scheduler.set('a', async () => {
      at.push(Date.now());
      return { nextInMs: 20 };
    });
    while (at.length < 3) {
      await tick();
    }
    await scheduler.stop();
    expect(at[1] - at[0]).toBeGreaterThanOrEqual(19);
  });

  it('runs all jobs within the concurrency limit', async () => {
    const scheduler = new KeyedScheduler(2);
    let running = 0;
    let maxRunning = 0;
    const done = new Set<string>();
    const work = async (key: string) => {
      running++;
      maxRunning = Math.max(maxRunning, running);
      await tick();
      running--;
      done.add(key);
      return { nextInMs: 10_000 };
    };
    for (const key of ['a', 'b', 'c', 'd', 'e']) {
      scheduler.set(key, () => work(key));
    }
    while (done.size < 5) {
      await tick();
    }
    await scheduler.stop();
    expect(maxRunning).toBe(2);
    expect([...done].sort()).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  it('reruns a job that was kicked while running', async () => {
    const scheduler = new KeyedScheduler(1);
    let calls = 0;
    scheduler.set('p/stage/dev/Healthy', async () => {
      calls++;
      await tick();
      return { nextInMs: 10_000 };
    });
    scheduler.kick('p/stage/dev/');
    while (calls < 2) {
      await tick();
    }
    await scheduler.stop();
    expect(calls).toBe(2);
  });

  it('runs a replaced job immediately', async () => {
    const scheduler = new KeyedScheduler(1);
    const calls: string[] = [];
    const work = (name: string) => async () => {
      calls.push(name);
      return { nextInMs: 60_000 };
    };
    scheduler.set('a', work('old'));
    await tick();
    scheduler.set('a', work('new'));
    await tick();
    await scheduler.stop();
    expect(calls).toEqual(['old', 'new']);
  });

  it('supports delays beyond the maximum timer delay', async () => {
    const scheduler = new KeyedScheduler(1);
    let calls = 0;
    scheduler.set('a', async () => {
      calls++;
      return { nextInMs: 365 * 24 * 60 * 60_000 };
    });
    await new Promise(resolve => setTimeout(resolve, 50));
    await scheduler.stop();
    expect(calls).toBe(1);
  });

  it('removes jobs that are not kept', async () => {
    const scheduler = new KeyedScheduler(2);
    const calls: string[] = [];
    for (const key of ['p/a', 'p/b', 'q/a']) {
      scheduler.set(key, async () => {
        calls.push(key);
        return { nextInMs: 15 };
      });
    }
    await tick();
    scheduler.keepOnly('p/', new Set(['p/a']));
    calls.length = 0;
    await new Promise(resolve => setTimeout(resolve, 60));
    await scheduler.stop();
    expect(calls).toContain('p/a');
    expect(calls).toContain('q/a');
    expect(calls).not.toContain('p/b');
  });

  it('finds and kicks jobs by prefix', async () => {
    const scheduler = new KeyedScheduler(2);
    const calls: string[] = [];
    for (const key of ['p/stage/a/x', 'p/stage/ab/x', 'q/stage/a/x', 'once']) {
      scheduler.set(key, async () => {
        calls.push(key);
        return key === 'once' ? undefined : { nextInMs: 60_000 };
      });
    }
    while (calls.length < 4) {
      await tick();
    }
    calls.length = 0;
    scheduler.kick('p/stage/a/');
    scheduler.kick('r/');
    await tick();
    expect(calls).toEqual(['p/stage/a/x']);
    expect(scheduler.has('p/stage/a/')).toBe(true);
    expect(scheduler.has('p/stage/b/')).toBe(false);
    scheduler.keepOnly('p/', new Set(['p/stage/ab/x']));
    expect(scheduler.has('p/stage/a/')).toBe(false);
    expect(scheduler.has('p/')).toBe(true);
    expect(scheduler.has('q/')).toBe(true);
    await scheduler.stop();
  });

  it('waits for running jobs on stop and starts no more', async () => {
    const scheduler = new KeyedScheduler(1);
    let ended = 0;
    scheduler.set('a', async () => {
      await new Promise(resolve => setTimeout(resolve, 30));
      ended++;
      return { nextInMs: 1 };
    });
    await tick();
    await scheduler.stop();
    expect(ended).toBe(1);
    await new Promise(resolve => setTimeout(resolve, 20));
    expect(ended).toBe(1);
  });

  it('runs a job without an interval once per set', async () => {
    const scheduler = new KeyedScheduler(2);
    let runs = 0;
    const once = async () => {
      runs++;
      return undefined;
    };
    scheduler.set('a', once);
    await tick();
    expect(runs).toBe(1);
    scheduler.kick('a');
    await tick();
    expect(runs).toBe(1);
    scheduler.set('a', once);
    await tick();
    await scheduler.stop();
    expect(runs).toBe(2);
  });
});
