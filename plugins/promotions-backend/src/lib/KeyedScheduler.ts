import { LONGEST_TIMER } from './inTime';

/** What is to be done at about the same time is done together. */
const LONGEST_MOMENT = 1_024;
/** Of the time until then. */
const MOMENT = 1 / 32;

/**
 * Calls keyed work again and again, each key at its own interval, never twice
 * at once for a key, and never more than `places` at a time. There is one timer
 * for all of it, and what becomes due within a moment is begun together.
 */
export class KeyedScheduler {
  /**
   * Keys by what stands before their first slash, so that few are looked at, and
   * little is kept for each.
   */
  readonly #groups = new Map<string, Entry[]>();
  /** In the order in which it came to be due. */
  readonly #due = new Set<Entry>();
  /** What waits, by the instant until which it does. */
  readonly #waiting = new Map<number, Set<Entry>>();
  #timer?: NodeJS.Timeout;
  #timerAt = Infinity;
  #running = 0;
  #stopped = false;
  #idle: Array<() => void> = [];

  /** So much is begun together, where it is due. */
  atOnce = 1;

  /** @param places - may be changed, as `atOnce` */
  constructor(public places: number) {}

  /**
   * Puts work in, or replaces that of the same key; it is due at once. Work
   * that does not say when it is next is done once.
   */
  set(key: string, run: Work) {
    const group = this.#groups.get(groupOf(key)) ?? [];
    const known = group.find(entry => entry.key === key);
    if (known) {
      known.run = run;
      this.#makeDue(known);
      return;
    }
    const entry: Entry = { key, run, state: 'idle', at: 0 };
    group.push(entry);
    this.#groups.set(groupOf(key), group);
    this.#makeDue(entry);
  }

  /**
   * Drops all work whose key starts with `prefix` and is not kept.
   *
   * @param prefix - up to a slash
   */
  keepOnly(prefix: string, keep: Set<string>) {
    for (const entry of this.#startingWith(prefix)) {
      if (!keep.has(entry.key)) {
        this.#drop(entry);
      }
    }
  }

  /** Whether there is work whose key starts with `prefix`, up to a slash. */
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
   * Makes the work of all keys that start with `prefix` due at once.
   *
   * @param prefix - up to a slash
   */
  kick(prefix: string) {
    this.#startingWith(prefix).forEach(entry => this.#makeDue(entry));
  }

  async stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#due.clear();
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
    const left = this.#groups.get(name)?.filter(other => other !== entry) ?? [];
    if (left.length > 0) {
      this.#groups.set(name, left);
    } else {
      this.#groups.delete(name);
    }
    this.#due.delete(entry);
    this.#stopWaiting(entry);
    entry.state = 'dropped';
  }

  #makeDue(entry: Entry) {
    if (entry.state === 'idle') {
      this.#stopWaiting(entry);
      this.#enqueue(entry);
      this.#begin();
    } else {
      entry.state = 'again';
    }
  }

  #enqueue(entry: Entry) {
    if (!this.#stopped) {
      this.#due.add(entry);
    }
  }

  #begin() {
    const room = this.places - this.#running;
    if (room < Math.min(this.atOnce, this.#due.size)) {
      return;
    }
    for (const entry of this.#due) {
      if (this.#running >= this.places) {
        return;
      }
      this.#due.delete(entry);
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
    this.#begin();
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
    const moment = Math.min(LONGEST_MOMENT, Math.max(1, ms * MOMENT));
    const grain = 2 ** Math.floor(Math.log2(moment));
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
        Math.min(Math.ceil(at - performance.now()), LONGEST_TIMER),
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
    this.#begin();
  }
}

function groupOf(key: string): string {
  const end = key.indexOf('/');
  return end < 0 ? key : key.slice(0, end);
}

/** Never throws. */
type Work = () => Promise<{ nextInMs: number } | undefined>;

interface Entry {
  readonly key: string;
  run: Work;
  /** `again`: it runs, and became due meanwhile. */
  state: 'idle' | 'running' | 'again' | 'dropped';
  /** Until when it waits; milliseconds of this process. */
  at: number;
}
