import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../lib/measure';
import type { commands } from './catalogClientProcess';
import { Child } from './Child';
import { Company } from './Company';
import { Load } from './Load';
import { memoryMb } from './processes';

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

/** Measures the same backend without Promotions. */
export async function catalogAlone(company: Company, seconds: number) {
  await company.startBackend({ promotions: false });
  const { ms } = await catalogP99(company, () => sleep(seconds * 1000));
  const { peak } = memoryMb(company.backend.pid);
  await company.stopBackend();
  return { catalogMs: ms, catalogMb: peak };
}

/** Returns the 95th percentile of the seconds to dev in a company of one component. */
export async function singleComponent(snapshot: string): Promise<number> {
  const company = await Company.start(1, snapshot);
  const load = await Load.start(company, company.components);
  for (let n = 0; n <= SINGLE_RELEASES; n++) {
    await load.pushImage();
    await load.catchUp(TIMEOUT_SECONDS, 0);
  }
  // The first release clones the repository.
  const seconds = await load.secondsToDev(load.releases.slice(1));
  await load.argoCd.stop();
  await company.stop();
  return percentile(seconds, 95);
}
