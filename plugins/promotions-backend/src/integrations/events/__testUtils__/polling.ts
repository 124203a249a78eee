import { mockServices } from '@backstage/backend-test-utils';
import {
  TestResponse,
  RecordedRequest,
  TestServer,
} from '@promotions/testkit/net';
import { createTestApi, threeStagePipeline } from '@promotions/testkit/api';
import { createTestResolver } from '@promotions/testkit/engine';
import { ReportResolverOptions } from '../../reportResolver/ReportResolver';
import { SenderPoller } from '../polling/SenderPoller';
import { PollConfig, ConfiguredSender } from '../Sender';
import { ALERT } from './bodies';

export const HOUR = 3_600_000;

const json = (body: unknown): TestResponse => ({
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

/** An Application as Argo CD lists it with the requested fields. */
export function application(
  revision: string,
  { phase = 'Succeeded', health = 'Healthy', ...metadata } = {},
) {
  return {
    metadata: {
      annotations: { ...ALERT, 'other.example.com/a': '{"b":[1]}' },
      name: 'podinfo-dev',
      namespace: 'argocd',
      deletionTimestamp: null,
      ...metadata,
    },
    operation: phase === 'Running' ? { sync: { revision } } : undefined,
    status: {
      health: { status: health },
      operationState: {
        phase,
        operation: {
          sync: phase === 'Running' ? null : { revision, resources: [] },
        },
      },
      summary: { images: [`ghcr.io/a/podinfo:${revision}`] },
      sync: { status: 'Synced', revision },
    },
  };
}

export const applications = (...items: object[]) =>
  json({ metadata: { resourceVersion: '7' }, items });

export const COMMIT = '6b1f9cde35a3d7a2dd6d2f0a9c4e4c8f0a1b2c3d';

/** A Kustomization as the Kubernetes API returns it. */
export function kustomization(
  [status, reason]: [string, string],
  {
    tried = `main@sha1:${COMMIT}`,
    applied = tried,
  }: { tried?: string; applied?: string } = {},
) {
  return {
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    kind: 'Kustomization',
    metadata: { name: 'podinfo-dev', namespace: 'apps', uid: 'u-1' },
    status: {
      conditions: [
        { type: 'Reconciling', status: 'True', reason: 'Progressing' },
        { type: 'Ready', status, reason, message: `It is ${reason}.` },
      ],
      lastAppliedRevision: applied,
      lastAttemptedRevision: tried,
    },
  };
}

export function helmRelease(
  [status, reason]: [string, string],
  tried: string,
  ...history: string[]
) {
  return {
    ...kustomization([status, reason]),
    kind: 'HelmRelease',
    status: {
      conditions: [{ type: 'Ready', status, reason, message: 'Told.' }],
      lastAttemptedRevision: tried,
      history: history.map((chartVersion, index) => ({
        version: history.length - index,
        chartVersion,
        appVersion: `${chartVersion}-app`,
        status: index === 0 ? 'deployed' : 'superseded',
      })),
    },
  };
}

export const podinfoAlert = {
  metadata: { name: 'podinfo', namespace: 'apps' },
  spec: {
    eventMetadata: ALERT,
    eventSources: [
      { kind: 'Kustomization', name: 'podinfo-dev' },
      { kind: 'HelmRelease', name: '*' },
    ],
  },
};

/**
 * Simulates a Kubernetes API that serves these lists and returns 404 for
 * others.
 */
export function cluster(lists: Record<string, object[]>) {
  return ({ path: asked }: RecordedRequest): TestResponse => {
    const url = new URL(asked, 'http://cluster');
    const items = lists[url.pathname.split('/').pop() ?? ''];
    if (!items) {
      return { status: 404, body: '404 page not found' };
    }
    const start = Number(url.searchParams.get('continue') ?? 0);
    const more = start + 1 < items.length ? String(start + 1) : '';
    // One item per page, regardless of the requested limit.
    return json({
      apiVersion: 'v1',
      items: items.slice(start, start + 1),
      kind: 'List',
      metadata: { continue: more, resourceVersion: '9' },
    });
  };
}

const servers: TestServer[] = [];

/** Call after each test. */
export async function stopServers(): Promise<void> {
  await Promise.all(servers.splice(0).map(server => server.stop()));
}

/**
 * Creates a pipeline whose dev stage waits for a deployment, and a controller
 * to poll.
 */
export async function createPollingFixture(
  database: Parameters<typeof createTestApi>[0],
  format: 'argocd' | 'flux',
  answer: (
    asked: RecordedRequest,
  ) => TestResponse | undefined | Promise<TestResponse>,
  options: {
    ask?: Partial<PollConfig>;
    sender?: Partial<ConfiguredSender>;
    resolver?: Partial<ReportResolverOptions>;
  } = {},
) {
  const server = await TestServer.start(asked => answer(asked));
  servers.push(server);
  const api = await createTestApi(database, {
    pipeline: {
      ...threeStagePipeline(),
      stages: threeStagePipeline().stages.slice(0, 1),
    },
    senders: {
      cluster: {
        format,
        ask: {
          url: `${server.url}/root`,
          token: 'the-token',
          namespaces: [],
          every: HOUR,
          timeout: 60_000,
          ...options.ask,
        },
        ...options.sender,
      },
    },
  });
  const logger = mockServices.logger.mock();
  const reports = options.resolver
    ? createTestResolver(api.access, options.resolver)
    : api.reports;
  const poller = new SenderPoller({
    ...api,
    reports,
    now: () => api.state.now,
    logger,
  });
  const sender = api.senders.get('cluster')!;
  const target = async () => (await api.store.readSnapshot(api.id))?.targets[0];
  return {
    ...api,
    server,
    logger,
    target,
    ask: async (overrides: Partial<PollConfig> = {}) => {
      await poller.poll({ ...sender, ask: { ...sender.ask!, ...overrides } });
      await api.settle();
      const known = await target();
      return known && `${known.phase} ${known.revision}`;
    },
    revision: async () => (await api.store.getPipeline(api.id))!.revision,
  };
}
