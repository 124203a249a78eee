/** Progress of a smoke test. */
export interface SmokeTest {
  requests: number;
  answered: number;
  passed: boolean;
  failed: boolean;
}

const REQUESTS = 20;
const MAX_TESTS = 200;

/** Simulates long-running smoke tests. */
export class SmokeTests {
  private readonly startedAt = new Map<string, number>();

  constructor(
    private readonly durationMs: number,
    private readonly now: () => number = Date.now,
  ) {}

  /** Starts the test with this key if needed, and returns its progress. */
  poll({ key, fails }: { key: string; fails: boolean }): SmokeTest {
    const startedAt = this.startedAt.get(key) ?? this.start(key);
    const elapsed = this.now() - startedAt;
    const progress = elapsed >= this.durationMs ? 1 : elapsed / this.durationMs;
    // A failing test stops part of the way through.
    const answered = Math.floor(REQUESTS * Math.min(progress, fails ? 0.7 : 1));
    const finished = progress === 1;
    return {
      requests: REQUESTS,
      answered,
      passed: finished && !fails,
      failed: finished && fails,
    };
  }

  private start(key: string): number {
    const now = this.now();
    this.startedAt.set(key, now);
    const [oldest] = this.startedAt.keys();
    if (this.startedAt.size > MAX_TESTS) {
      this.startedAt.delete(oldest);
    }
    return now;
  }
}
