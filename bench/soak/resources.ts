import { Replica } from '@promotions/tests/faults';
import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import { line, ratio } from '../lib/measure';

const KB_PER_MB = 1024;

export type Sample = Awaited<ReturnType<typeof sampleResources>>;

/** Measures one replica's process, and the working directories of all. */
export async function sampleResources(
  { pid, liveHeapBytes }: Replica,
  all: Replica[],
) {
  const read = (file: string) => fs.readFile(`/proc/${pid}/${file}`, 'utf8');
  const [, residentKb] = /VmRSS:\s+(\d+)/.exec(await read('status'))!;
  const children = await read(`task/${pid}/children`);
  return {
    'memory in MB': Number(residentKb) / KB_PER_MB,
    'live heap in MB': liveHeapBytes / 1024 / KB_PER_MB,
    'open files': (await fs.readdir(`/proc/${pid}/fd`)).length,
    processes: 1 + children.split(' ').filter(Boolean).length,
    'working directories in MB': await diskUsageMb(
      all.map(({ options }) => options.workDir),
    ),
  };
}

function diskUsageMb(folders: string[]): Promise<number> {
  return new Promise(resolve =>
    // du reports an error, but still the total, if a file is deleted meanwhile.
    execFile('du', ['-skc', ...folders], (_error, stdout) =>
      resolve(Number(/(\d+)\s+\S+\s*$/.exec(stdout)?.[1]) / KB_PER_MB),
    ),
  );
}

/** Prints the mean of each quarter. The first one includes the warm-up. */
export function printGrowth(samples: Sample[]) {
  const size = samples.length / 4;
  const quarters = [0, 1, 2, 3].map(n =>
    samples.slice(n * size, (n + 1) * size),
  );
  line('mean per quarter', '1', '2', '3', '4', '4 to 2');
  for (const name of Object.keys(samples[0]) as Array<keyof Sample>) {
    const means = quarters.map(
      quarter =>
        quarter.reduce((sum, sample) => sum + sample[name], 0) / quarter.length,
    );
    line(
      name,
      ...means.map(mean => mean.toFixed(1)),
      ratio(means[3], means[1]),
    );
  }
}
