/** CPU times in milliseconds. */
export interface Times {
  min: number;
  median: number;
  p95: number;
}

/**
 * Measures the CPU time of a synchronous function, with a new subject for each
 * run. Creating the subject is not measured.
 */
export function measure<T>(
  times: number,
  make: () => T,
  run: (subject: T) => unknown,
): Times {
  const samples: number[] = [];
  for (let n = 0; n < times; n++) {
    const subject = make();
    const start = threadCpuMs();
    run(subject);
    samples.push(threadCpuMs() - start);
  }
  const sorted = [...samples].sort((a, b) => a - b);
  const at = (share: number) =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
  return { min: sorted[0], median: at(0.5), p95: at(0.95) };
}

/** CPU time of this thread in milliseconds. */
export function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage();
  return (user + system) / 1000;
}

export function line(name: string, ...values: string[]) {
  process.stdout.write(
    `${name.padEnd(46)}${values
      .map(value => ` ${value}`.padStart(16))
      .join('')}\n`,
  );
}

export function ms(value: number): string {
  return `${value.toFixed(1)} ms`;
}

export function ratio(value: number, baseline: number): string {
  return `${(value / baseline).toFixed(2)} ×`;
}

/** Returns the nearest-rank percentile, or NaN without samples. */
export function percentile(samples: number[], percent: number): number {
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? NaN;
}
