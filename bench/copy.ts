/*
 * Measures `oci-copy` between two local registries, from the request of the
 * promotion to its end, and the memory that the backend needs for it. The peer
 * is `crane copy`. Requires `docker-registry` and `crane`.
 *
 *   yarn bench copy [megabytes]
 */
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { startRegistry } from '@promotions/testkit/registry';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { line, ms, ratio } from './lib/measure';
import { run } from './lib/run';

const MEGABYTES = Number(process.argv[2] ?? 1000);
if (!(MEGABYTES > 0)) {
  throw new Error('Usage: yarn bench copy [megabytes]');
}
const LAYER_SHARES = [0.6, 0.25, 0.1, 0.05];
const ROUNDS = 3;
const MAX_RATIO = 2;
const MAX_ADDITIONAL_MB = 100;

const folder = mkdtempSync(join(tmpdir(), 'bench-copy-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const exec = (command: string, ...args: string[]) =>
  promisify(execFile)(command, args, { cwd: folder });
const hostOf = (url: string) => new URL(url).host;

/** Other processes build it, so that it takes none of this one's memory. */
async function pushImage(image: string, megabytes: number) {
  const layers: string[] = [];
  for (const [n, share] of LAYER_SHARES.entries()) {
    const bytes = Math.round(megabytes * share * 1e6);
    const script = `head -c ${bytes} /dev/urandom > data && tar -c data | gzip -1 > ${n}.tgz`;
    await exec('sh', '-c', script);
    layers.push(`--new_layer=${n}.tgz`);
  }
  await exec('crane', 'append', `--new_tag=${image}`, ...layers);
  await exec('sh', '-c', 'rm data *.tgz');
}

/** Gives each copy an empty registry, so that no blob is already there. */
async function withEmptyRegistry<T>(copy: (url: string) => Promise<T>) {
  const storage = join(folder, 'destination');
  const registry = await startRegistry(storage);
  try {
    return await copy(registry.url);
  } finally {
    await registry.stop();
    rmSync(storage, { recursive: true });
  }
}

function startCopyingBackend(source: string, destination: string) {
  const copy = {
    from: `${source}/app:\${{ freight.version }}`,
    to: `${destination}/app`,
  };
  const document = {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'app' },
    spec: {
      stages: [
        {
          name: 'prod',
          promotion: { steps: [{ uses: 'oci-copy', with: copy }] },
        },
      ],
    },
  };
  const repositories = [source, destination].map(url => ({
    url: `${url}/app`,
    allowLoopback: true,
    allowRegistryPush: url === destination,
  }));
  return startBackend({
    features: [ociModule],
    documents: { app: JSON.stringify(document) },
    config: { promotions: { grants: [{ name: 'bench', repositories }] } },
  });
}

async function promote(backend: RunningBackend, version: string) {
  const { client } = backend;
  const { id } = await backend.pipeline();
  const freight = await client.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  const before = process.memoryUsage.rss();
  let peak = before;
  const sampler = setInterval(() => {
    peak = Math.max(peak, process.memoryUsage.rss());
  }, 10);
  const start = Date.now();
  const { promotion } = await client.createPromotion(id, {
    stage: 'prod',
    freight: freight.id,
  });
  let details = await client.getPromotion(promotion!.id);
  while (!details.finishedAt) {
    await sleep(500);
    details = await client.getPromotion(promotion!.id);
  }
  clearInterval(sampler);
  if (details.phase !== 'Succeeded') {
    throw new Error(`The copy failed: ${JSON.stringify(details.steps)}`);
  }
  return {
    time: Date.parse(details.finishedAt) - start,
    megabytes: (peak - before) / 1e6,
  };
}

run(async () => {
  const source = await startRegistry(join(folder, 'source'));
  const image = `${hostOf(source.url)}/app`;
  await pushImage(`${image}:small`, 0.1);
  await pushImage(`${image}:large`, MEGABYTES);
  const peers: number[] = [];
  const copies: Array<Awaited<ReturnType<typeof promote>>> = [];
  for (let round = 0; round < ROUNDS; round++) {
    await withEmptyRegistry(async url => {
      const start = Date.now();
      await exec('crane', 'copy', `${image}:large`, `${hostOf(url)}/app:large`);
      peers.push(Date.now() - start);
    });
    await withEmptyRegistry(async url => {
      const backend = await startCopyingBackend(source.url, url);
      // Loads and compiles the code of a promotion.
      await promote(backend, 'small');
      copies.push(await promote(backend, 'large'));
      await backend.stop();
    });
  }
  await source.stop();

  const median = (values: number[]) =>
    values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
  const time = median(copies.map(copy => copy.time));
  const peer = median(peers);
  const megabytes = Math.max(...copies.map(copy => copy.megabytes));
  line(
    `${MEGABYTES} MB, median of ${ROUNDS}`,
    'oci-copy',
    'crane copy',
    'ratio',
  );
  line('time', ms(time), ms(peer), ratio(time, peer));
  line('additional memory, highest', `${megabytes.toFixed(0)} MB`);
  if (time > MAX_RATIO * peer || megabytes >= MAX_ADDITIONAL_MB) {
    console.error(
      `Exceeded a limit: ${MAX_RATIO} × the time of crane, or ${MAX_ADDITIONAL_MB} MB.`,
    );
    process.exit(1);
  }
});
