import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../lib/measure';
import type { commands } from './catalogClientProcess';
import { Child } from './Child';
import { Company } from './Company';
import { Load } from './Load';
import { cpuSeconds, memoryMb } from './processes';
import { Mode } from './recipe';

const SINGLE_RELEASES = 10;
const TIMEOUT_SECONDS = 120;

/** Returns the catalog's 99th percentile in milliseconds while `work` runs. */
export async function catalogP99<T>(company: Company, work: () => Promise<T>) {
  const client = new Child<typeof commands>(
    'catalogClientProcess',
    company.directory,
  );
  await client.call('start', {
    urls: company.components.map(
      name =>
        `${company.url}/api/catalog/entities/by-name/component/default/${name}`,
    ),
    token: company.tokens.developer,
  });
  const result = await work();
  const ms = percentile(await client.call('stop'), 99);
  await client.stop();
  return { ms, result };
}

/** The same backend without Promotions, and a company of one component. */
export interface Peers {
  catalogMs: number;
  /** The catalog while the controller and the API server have the work of the steady phase. */
  busyCatalogMs: number;
  /** The cores that the backend uses to answer the benchmark's catalog client. */
  catalogCpu: number;
  memory: { current: number; peak: number };
  liveHeapMb: number;
  singleSeconds: number;
}

/** Measures the same backend without Promotions. */
export async function withoutPromotions(
  company: Company,
  seconds: number,
  commitEverySeconds: number,
) {
  await company.startBackend({ promotions: false });
  const { pid } = company.backend;
  const { ms, result: catalogCpu } = await catalogP99(company, async () => {
    // The first half warms the catalog up.
    await sleep(seconds * 500);
    const before = cpuSeconds(pid);
    await sleep(seconds * 500);
    return (cpuSeconds(pid) - before) / (seconds / 2);
  });
  const busyCatalogMs =
    company.mode === 'watched'
      ? await busyCatalogP99(company, seconds, commitEverySeconds)
      : ms;
  const memory = memoryMb(pid);
  const liveHeapMb = await company.backend.call('liveHeapMb');
  await company.stopBackend();
  return { catalogMs: ms, busyCatalogMs, catalogCpu, memory, liveHeapMb };
}

async function busyCatalogP99(
  company: Company,
  seconds: number,
  commitEverySeconds: number,
) {
  const argoCd = await company.startArgoCd();
  const { ms } = await catalogP99(company, async () => {
    for (let time = 0; time < seconds; time += commitEverySeconds) {
      await company.branch.commitUnrelatedChange();
      await sleep(commitEverySeconds * 1000);
    }
  });
  await argoCd.stop();
  return ms;
}

/** Returns the 95th percentile of the seconds to dev in a company of one component. */
export async function singleComponent(
  mode: Mode,
  snapshot: string,
): Promise<number> {
  const company = await Company.start(1, mode, snapshot);
  const load = await Load.start(company, company.components);
  for (let n = 0; n <= SINGLE_RELEASES; n++) {
    await load.pushImage();
    await load.catchUp(TIMEOUT_SECONDS);
  }
  // The first release clones the repository.
  const seconds = await load.secondsToDev(load.releases.slice(1));
  await load.argoCd.stop();
  await company.stop();
  return percentile(seconds, 95);
}
