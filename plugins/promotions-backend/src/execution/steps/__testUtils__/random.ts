/** A seeded pseudorandom number generator. */
export class Random {
  constructor(private state: number) {}

  /** Returns an integer from 0 up to, but excluding, `end`. */
  below(end: number): number {
    this.state = (this.state + 0x6d2b79f5) % 2 ** 32;
    let mixed = this.state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % end;
  }

  pick<T>(values: readonly T[]): T {
    return values[this.below(values.length)];
  }

  /** Returns true with a probability of 1 in `times`. */
  once(times: number): boolean {
    return this.below(times) === 0;
  }
}
