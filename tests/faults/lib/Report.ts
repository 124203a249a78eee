/**
 * The invariants that must hold after any fault. The report shows how often
 * each was checked.
 */
const INVARIANTS = {
  lost: 'no promotion is lost',
  ended: 'every stage run reaches its expected state',
  twice: 'no step runs on two replicas at once',
  again: 'no completed step repeats its effect',
  key: 'a repeated effect has the same key',
  git: 'each promotion moves the branch once',
  event: 'no event is lost, and each counts once',
  timeline: 'the timeline has no gaps or duplicates',
  quiet: 'no pending work or leases remain',
  reading: 'documents are read by the first refresh after a shutdown',
  looking: 'conditions are polled soon after a shutdown',
} as const;

export type Invariant = keyof typeof INVARIANTS;

/** Collects and prints the results of all cases. */
export class Report {
  readonly #faults = new Map<string, number>();
  readonly #checks = new Map<Invariant, number>();
  #passed = 0;
  readonly #failures: string[] = [];
  readonly #notReached: string[] = [];

  /** Counts an injected fault. */
  injected(fault: string, count = 1) {
    this.#faults.set(fault, (this.#faults.get(fault) ?? 0) + count);
  }

  /** Counts the cases that an interrupted run has passed. */
  passedEarlier(count: number) {
    this.#passed += count;
  }

  checked(invariant: Invariant, count = 1) {
    this.#checks.set(invariant, (this.#checks.get(invariant) ?? 0) + count);
  }

  /**
   * Runs one case and records its result.
   *
   * @param run - returns undefined if the fault point was not reached
   */
  async case(
    name: string,
    run: () => Promise<string[] | undefined>,
  ): Promise<'passed' | 'failed' | 'notReached'> {
    const start = performance.now();
    let problems: string[] | undefined;
    try {
      problems = await run();
    } catch (error) {
      problems = [messageOf(error)];
    }
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    if (!problems) {
      this.#notReached.push(name);
      console.log(`- ${name} (not reached, ${seconds} s)`);
      return 'notReached';
    }
    if (problems.length === 0) {
      this.#passed += 1;
      console.log(`✓ ${name} (${seconds} s)`);
      return 'passed';
    }
    this.#failures.push(name);
    console.log(`✗ ${name} (${seconds} s)`);
    problems.forEach(problem => console.log(`    ${problem}`));
    return 'failed';
  }

  /** Prints the summary, with `N passed, M failed` as the last line. */
  print(): boolean {
    console.log('\nFaults injected');
    for (const [fault, count] of [...this.#faults].sort()) {
      console.log(`  ${String(count).padStart(6)}  ${fault}`);
    }
    console.log('Invariants checked');
    for (const [invariant, text] of Object.entries(INVARIANTS)) {
      const count = this.#checks.get(invariant as Invariant) ?? 0;
      console.log(`  ${String(count).padStart(6)}  ${text}`);
    }
    if (this.#notReached.length > 0) {
      console.log('Fault points that were not reached again');
      this.#notReached.forEach(name => console.log(`  ${name}`));
    }
    if (this.#failures.length > 0) {
      console.log('Failed');
      this.#failures.forEach(name => console.log(`  ${name}`));
    }
    const seconds = Math.round(process.uptime());
    console.log(
      `Total time: ${Math.floor(seconds / 60)} min ${seconds % 60} s`,
    );
    console.log(`${this.#passed} passed, ${this.#failures.length} failed`);
    return this.#failures.length === 0 && this.#passed > 0;
  }
}

function messageOf(error: unknown): string {
  const { message, cause } = error as Error;
  return cause ? `${message}: ${messageOf(cause)}` : String(message ?? error);
}
