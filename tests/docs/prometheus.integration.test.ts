import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { freePorts, TestServer } from '@promotions/testkit/net';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { importPipelines } from '../../packages/cli/src/import/importPipelines';
import { readPage } from './lib/pages';

/*
 * Runs the example of the verification guide against the real Prometheus. Only
 * the address and the waiting times differ from the guide. The same check also
 * runs as an imported AnalysisTemplate.
 */

/** Requests per scrape with status 200 and 500, by version. */
const TRAFFIC = { healthy: [99, 1], broken: [50, 50], idle: [0, 0] };

let exporter: TestServer;
let backend: RunningBackend;
let stopPrometheus: () => Promise<void>;

async function startPrometheus(target: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'prometheus-'));
  const [port] = await freePorts(1);
  await writeFile(
    join(folder, 'prometheus.yml'),
    stringify({
      global: { scrape_interval: '100ms' },
      scrape_configs: [
        { job_name: 'podinfo', static_configs: [{ targets: [target] }] },
      ],
    }),
  );
  const child = spawn(
    'prometheus',
    [`--web.listen-address=127.0.0.1:${port}`],
    { cwd: folder, stdio: 'ignore' },
  );
  await once(child, 'spawn');
  const closed = once(child, 'close');
  stopPrometheus = async () => {
    child.kill('SIGKILL');
    await closed;
    await rm(folder, { recursive: true, force: true });
  };
  return `127.0.0.1:${port}`;
}

/** A rate needs two samples, and scrapes time out on a busy machine. */
async function hasRates(host: string): Promise<boolean> {
  const query = 'rate(http_requests_total[2m])';
  const body = await fetch(
    `http://${host}/api/v1/query?${new URLSearchParams({ query })}`,
  ).then(
    response => response.text(),
    () => '',
  );
  return body.includes('"healthy"');
}

/** Replaces the verification of the document with an imported analysis. */
function withAnalysis(document: string, address: string, version: string) {
  const rate = (labels: string) =>
    `sum(rate(http_requests_total{version="{{args.version}}"${labels}}[2m]))`;
  const text = `
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: { name: success-rate, namespace: shop }
spec:
  args: [{ name: version, value: ${version} }]
  metrics:
    - name: success-rate
      count: 2
      interval: 1s
      successCondition: result[0] >= 0.95
      provider:
        prometheus:
          address: ${address}
          query: ${rate(',code="200"')} / ${rate('')}
---
apiVersion: kargo.akuity.io/v1alpha1
kind: Warehouse
metadata: { name: app, namespace: shop }
spec:
  subscriptions: [{ image: { repoURL: registry.example.com/shop } }]
---
apiVersion: kargo.akuity.io/v1alpha1
kind: Stage
metadata: { name: staging, namespace: shop }
spec:
  requestedFreight:
    - { origin: { kind: Warehouse, name: app }, sources: { direct: true } }
  promotionTemplate:
    spec: { steps: [{ uses: compose-output, config: { a: b } }] }
  verification:
    analysisTemplates: [{ name: success-rate }]
`;
  const [imported] = importPipelines([{ file: 'kargo.yaml', text }]).pipelines;
  const pipeline = parse(document);
  pipeline.spec.stages[0].verification = parse(
    imported.text,
  ).spec.stages[0].verification;
  return stringify(pipeline);
}

beforeAll(async () => {
  exporter = await TestServer.start((_request, scrape) => ({
    headers: { 'content-type': 'text/plain; version=0.0.4' },
    body: Object.entries(TRAFFIC)
      .flatMap(([version, counts]) =>
        ['200', '500'].map(
          (code, index) =>
            `http_requests_total{version="${version}",code="${code}"} ${
              counts[index] * scrape
            }\n`,
        ),
      )
      .join(''),
  }));
  const host = await startPrometheus(exporter.host);
  const document = readPage('docs/guides/verification.md')
    .blocks.find(({ text }) => text.includes('prometheus.example.com'))!
    .text.replace('https://prometheus.example.com', `http://${host}`)
    .replace('interval: 1m', 'interval: 1s')
    .replace('initialDelay: 2m', 'initialDelay: 0s');
  backend = await startBackend({
    documents: Object.fromEntries([
      ...[...Object.keys(TRAFFIC), 'absent'].map(name => [name, document]),
      ...['healthy', 'broken'].map(name => [
        `imported-${name}`,
        withAnalysis(document, `http://${host}`, name),
      ]),
    ]),
    config: {
      promotions: {
        grants: [{ name: 'metrics', hosts: [{ host, allowLoopback: true }] }],
      },
    },
  });
  await until(() => hasRates(host), 90_000);
});

afterAll(async () => {
  await backend?.stop();
  await stopPrometheus?.();
  await exporter?.stop();
});

it('verifies a healthy version, and fails on errors, NaN and an empty result', async () => {
  const verify = async (version: string) => {
    const { client } = backend;
    // Each version has a pipeline of the same name.
    await client.createFreight(version, {
      artifacts: [{ kind: 'generic', name: 'podinfo', version }],
    });
    await client.createPromotion(version, {
      stage: 'staging',
      freight: version,
    });
    const { state, message, measurements } = await until(async () => {
      const [task] = (await client.getBoard(version)).stages[0].tasks;
      return task?.finishedAt !== undefined && task;
    });
    const values = measurements!.results.map(({ value }) => value);
    return { state, message, values };
  };

  const [healthy, broken, idle, absent, ...imported] = await Promise.all(
    [
      'healthy',
      'broken',
      'idle',
      'absent',
      'imported-healthy',
      'imported-broken',
    ].map(verify),
  );

  expect(healthy).toMatchObject({
    state: 'Succeeded',
    message: '5 of 5 measurements.',
  });
  healthy.values.forEach(value => expect(Number(value)).toBeCloseTo(0.99));
  const failed = (value: string) => ({
    state: 'Failed',
    message: `2 of 5 measurements, 2 failed (limit: 1). The server responded that the value is ${value}. Expected: the value is at least 0.95.`,
  });
  expect(broken).toEqual({ ...failed('0.5'), values: ['0.5', '0.5'] });
  expect(idle).toEqual({ ...failed('NaN'), values: ['NaN', 'NaN'] });
  expect(absent).toEqual({
    ...failed('missing'),
    values: ['no data', 'no data'],
  });
  expect(imported).toMatchObject([
    { state: 'Succeeded', message: '2 of 2 measurements.' },
    { state: 'Failed', values: ['0.5'] },
  ]);
});
