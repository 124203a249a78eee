import { MAX_TIMER_MS } from '@promotions/backstage-plugin-promotions-node/internal';

/** Maximum time by which a job is delayed to batch it with others. */
const MAX_BATCH_WINDOW_MS = 1_024;
/** Maximum batching delay as a fraction of the job's interval. */
const BATCH_WINDOW_FRACTION = 1 / 32;

/**
 * Runs keyed jobs repeatedly, each at its own interval. A key never runs
 * concurrently with itself, and at most `concurrency` jobs run at once. All
 * jobs share one timer, and jobs that are due at about the same time start as a
 * batch.
 */
export class KeyedScheduler {
  /**
   * Entries grouped by the key's first path segment, for fast prefix lookups
   * with little memory.
   */
  readonly #groups = new Map<string, Entry[]>();
  /** Due entries, oldest first. */
  readonly #due = new Set<Entry>();
  /** The due entries that are urgent. */
  readonly #urgent = new Set<Entry>();
  /** Waiting entries by due time. */
  readonly #waiting = new Map<number, Set<Entry>>();
  #timer?: NodeJS.Timeout;
  #timerAt = Infinity;
  #running = 0;
  #stopped = false;
  #idle: Array<() => void> = [];

  /** Minimum number of free slots before a backlog is started. */
  minBatchSize = 1;

  /** @param concurrency - can be changed later, like `minBatchSize` */
  constructor(public concurrency: number) {}

  /**
   * Adds or replaces a job, which is due immediately. A job that returns no
   * `nextInMs` runs once. An urgent job starts before the other due jobs.
   */
  set(key: string, run: Job, { isUrgent = false } = {}) {
    const group = this.#groups.get(groupOf(key)) ?? [];
    const existing = group.find(entry => entry.key === key);
    if (existing) {
      existing.run = run;
      existing.isUrgent ||= isUrgent;
      this.#makeDue(existing);
      return;
    }
    const entry: Entry = { key, run, isUrgent, state: 'idle', at: 0 };
    group.push(entry);
    this.#groups.set(groupOf(key), group);
    this.#makeDue(entry);
  }

  /**
   * Removes the jobs whose key starts with `prefix` and is not in `keep`.
   *
   * @param prefix - must include the key's whole first segment
   */
  keepOnly(prefix: string, keep: Set<string>) {
    for (const entry of this.#startingWith(prefix)) {
      if (!keep.has(entry.key)) {
        this.#drop(entry);
      }
    }
  }

  /**
   * Whether any key starts with `prefix`, which must include the whole first
   * segment.
   */
  has(prefix: string): boolean {
    return this.#startingWith(prefix).length > 0;
  }

  isRunning(key: string): boolean {
    return this.#startingWith(key).some(
      entry => entry.key === key && entry.state !== 'idle',
    );
  }

  /** Whether any work is due and waits for a free slot. */
  get hasBacklog(): boolean {
    return this.#due.size > 0;
  }

  /**
   * Makes all jobs whose key starts with `prefix` due immediately.
   *
   * @param prefix - must include the key's whole first segment
   */
  kick(prefix: string) {
    this.#startingWith(prefix).forEach(entry => this.#makeDue(entry));
  }

  async stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#due.clear();
    this.#urgent.clear();
    if (this.#running > 0) {
      await new Promise<void>(resolve => this.#idle.push(resolve));
    }
  }

  #startingWith(prefix: string): Entry[] {
    const group = this.#groups.get(groupOf(prefix)) ?? [];
    return group.filter(({ key }) => key.startsWith(prefix));
  }

  #drop(entry: Entry) {
    const name = groupOf(entry.key);
    const remaining =
      this.#groups.get(name)?.filter(other => other !== entry) ?? [];
    if (remaining.length > 0) {
      this.#groups.set(name, remaining);
    } else {
      this.#groups.delete(name);
    }
    this.#due.delete(entry);
    this.#urgent.delete(entry);
    this.#stopWaiting(entry);
    entry.state = 'dropped';
  }

  #makeDue(entry: Entry) {
    if (entry.state === 'idle') {
      this.#stopWaiting(entry);
      this.#enqueue(entry);
      this.#startDue();
    } else {
      entry.state = 'again';
    }
  }

  #enqueue(entry: Entry) {
    if (!this.#stopped) {
      this.#due.add(entry);
      if (entry.isUrgent) {
        this.#urgent.add(entry);
      }
    }
  }

  #startDue() {
    const freeSlots = this.concurrency - this.#running;
    if (freeSlots < Math.min(this.minBatchSize, this.#due.size)) {
      return;
    }
    while (this.#running < this.concurrency && this.#due.size > 0) {
      const [entry] = this.#urgent.size > 0 ? this.#urgent : this.#due;
      this.#due.delete(entry);
      this.#urgent.delete(entry);
      void this.#run(entry);
    }
  }

  async #run(entry: Entry) {
    this.#running++;
    entry.state = 'running';
    const next = await entry.run();
    this.#running--;
    if (this.#running === 0) {
      this.#idle.splice(0).forEach(resolve => resolve());
    }
    if (this.#stopped) {
      return;
    }
    this.#ended(entry, next?.nextInMs);
    this.#startDue();
  }

  #ended(entry: Entry, nextInMs: number | undefined) {
    const { state } = entry;
    if (state === 'dropped') {
      return;
    }
    entry.state = 'idle';
    if (state === 'again') {
      this.#enqueue(entry);
    } else if (nextInMs !== undefined) {
      this.#wait(entry, nextInMs);
    } else {
      this.#drop(entry);
    }
  }

  #wait(entry: Entry, ms: number) {
    const windowMs = Math.min(
      MAX_BATCH_WINDOW_MS,
      Math.max(1, ms * BATCH_WINDOW_FRACTION),
    );
    const grain = 2 ** Math.floor(Math.log2(windowMs));
    entry.at = Math.ceil((performance.now() + ms) / grain) * grain;
    const others = this.#waiting.get(entry.at) ?? new Set();
    this.#waiting.set(entry.at, others.add(entry));
    this.#setTimer(entry.at);
  }

  #stopWaiting(entry: Entry) {
    const others = this.#waiting.get(entry.at);
    others?.delete(entry);
    if (others?.size === 0) {
      this.#waiting.delete(entry.at);
    }
  }

  #setTimer(at: number) {
    if (at < this.#timerAt && !this.#stopped) {
      clearTimeout(this.#timer);
      this.#timerAt = at;
      this.#timer = setTimeout(
        () => this.#wakeUp(),
        Math.min(Math.ceil(at - performance.now()), MAX_TIMER_MS),
      );
    }
  }

  #wakeUp() {
    const now = performance.now();
    let next = Infinity;
    for (const [at, entries] of this.#waiting) {
      if (at <= now) {
        this.#waiting.delete(at);
        entries.forEach(entry => this.#enqueue(entry));
      } else {
        next = Math.min(next, at);
      }
    }
    this.#timerAt = Infinity;
    this.#setTimer(next);
    this.#startDue();
  }
}

function groupOf(key: string): string {
  const end = key.indexOf('/');
  return end < 0 ? key : key.slice(0, end);
}

/** Never throws. */
type Job = () => Promise<{ nextInMs: number } | undefined>;

interface Entry {
  readonly key: string;
  run: Job;
  isUrgent: boolean;
  /** `again`: became due while running. */
  state: 'idle' | 'running' | 'again' | 'dropped';
  /** Due time on the `performance.now()` clock. */
  at: number;
}
