import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parse, stringify } from 'yaml';
import {
  HappyBackend,
  startHappyBackend,
} from '../happyPath/startHappyBackend';
import { readPage } from './lib/pages';
import { MODULES } from './lib/registry';

/* Runs the recipe's Helm variant without Argo CD, and renders it with real Helm. */

const IMAGE = 'git.example.com/acme/orders';
const DIGEST = `sha256:${'a'.repeat(64)}`;
const VALUES = 'orders/dev/values.yaml';

let remote: BareRemote;
let backend: HappyBackend;

beforeAll(async () => {
  const values = { image: { repository: IMAGE, tag: '1.4.0' } };
  remote = await BareRemote.start({}, { [VALUES]: stringify(values) });
  const { blocks } = readPage('docs/guides/gitops-recipe.md');
  const variant = blocks.find(({ text }) => text.includes('values.yaml'))!;
  const promotion = {
    ...parse(variant.text).promotion,
    repository: remote.url,
    argocd: undefined,
  };
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  backend = await startHappyBackend({
    features: [MODULES.git],
    documents: {
      orders: stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'orders' },
        spec: { promotion, stages: [{ name: 'dev' }] },
      }),
    },
    config: { promotions: { grants: [{ name: 'git', repositories }] } },
  });
});

afterAll(async () => {
  await backend?.stop().finally(() => remote.stop());
});

/** Renders the chart that `helm create` generates, with the values in git. */
async function render(): Promise<string> {
  const { dir } = remote;
  writeFileSync(join(dir, 'values.yaml'), await remote.file(VALUES));
  const helm = (...args: string[]) =>
    promisify(execFile)('helm', args, { cwd: dir });
  await helm('create', 'orders');
  return (await helm('template', 'orders', '--values=values.yaml')).stdout;
}

async function promote(freight: string) {
  const { client } = backend;
  const { id } = await backend.pipeline();
  const { promotion } = await client.createPromotion(id, {
    stage: 'dev',
    freight,
  });
  await until(
    async () => (await client.getPromotion(promotion!.id)).finishedAt,
  );
}

it('deploys by digest with Helm, and can return to the tag that ran before', async () => {
  const { id } = await backend.pipeline();
  await backend.client.createFreight(id, {
    artifacts: [
      { kind: 'image', repository: IMAGE, tag: '1.5.0', digest: DIGEST },
    ],
  });
  await promote('1.5.0');
  expect(await render()).toContain(`image: "${IMAGE}:1.5.0@${DIGEST}"`);
  await backend.happyPath.check();

  // The return is a rollback, which notifies the owners.
  backend.happyPath.leave();
  await promote('1.4.0');
  expect(await render()).toContain(`image: "${IMAGE}:1.4.0"`);
});
