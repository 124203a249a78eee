import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  createPollingFixture,
  cluster,
  COMMIT,
  helmRelease,
  kustomization,
  podinfoAlert,
  stopServers,
} from '../__testUtils__/polling';
import { ALERT } from '../__testUtils__/bodies';

afterEach(stopServers);

describeSqlite('polling Flux', databases => {
  const flux = async (
    lists: Record<string, object[]>,
    options?: Parameters<typeof createPollingFixture>[3],
  ) =>
    createPollingFixture(
      await databases.create(),
      'flux',
      cluster(lists),
      options,
    );

  const applied = `main@sha1:${COMMIT}`;
  const newer = `main@sha1:${'a'.repeat(40)}`;

  it.each<[string, object, string | undefined]>([
    [
      'was applied',
      kustomization(['True', 'ReconciliationSucceeded']),
      `Succeeded ${applied}`,
    ],
    [
      'is reconciled again',
      kustomization(['Unknown', 'Progressing']),
      undefined,
    ],
    [
      'is being applied',
      kustomization(['Unknown', 'Progressing'], { tried: newer, applied }),
      `Started ${newer}`,
    ],
    [
      'has failed',
      kustomization(['False', 'HealthCheckFailed'], { tried: newer, applied }),
      `Failed ${newer}`,
    ],
    [
      'has failed, and names no commit',
      {
        ...kustomization(['False', 'BuildFailed']),
        status: {
          conditions: [
            { type: 'Ready', status: 'False', reason: 'BuildFailed' },
          ],
          lastAttemptedRevision: `latest@sha256:${'b'.repeat(64)}`,
          lastAppliedOriginRevision: applied,
        },
      },
      undefined,
    ],
    [
      'fails after it was applied',
      kustomization(['False', 'ReconciliationFailed']),
      undefined,
    ],
    [
      'waits for its source',
      kustomization(['False', 'ArtifactFailed']),
      undefined,
    ],
  ])('polls a Kustomization whose revision %s', async (_, item, expected) => {
    const api = await flux({
      kustomizations: [item],
      alerts: [podinfoAlert],
    });
    expect(await api.ask()).toBe(expected);
    expect(api.logger.warn).not.toHaveBeenCalled();
  });

  it.each<[string, object, string | undefined]>([
    [
      'was upgraded',
      helmRelease(['True', 'UpgradeSucceeded'], '2.0.0', '2.0.0', '1.0.0'),
      'Succeeded 2.0.0',
    ],
    [
      'could not be upgraded',
      helmRelease(['False', 'UpgradeFailed'], '2.0.0', '1.0.0'),
      'Failed 2.0.0',
    ],
    [
      'was rolled back',
      helmRelease(['False', 'RollbackSucceeded'], '2.0.0', '1.0.0', '2.0.0'),
      'Failed 2.0.0',
    ],
    [
      'has drifted',
      helmRelease(['False', 'DriftDetected'], '2.0.0', '2.0.0'),
      undefined,
    ],
  ])('polls a HelmRelease that %s', async (_, item, expected) => {
    const api = await flux({ helmreleases: [item], alerts: [podinfoAlert] });
    expect(await api.ask()).toBe(expected);
  });

  it.each([
    [applied, `Succeeded ${applied}`],
    [newer, undefined],
  ])(
    'polls a Kustomization with variables whose parent is at %s',
    async (lastAttemptedRevision, expected) => {
      const ready = kustomization(['True', 'ReconciliationSucceeded']);
      const labels = {
        'kustomize.toolkit.fluxcd.io/name': 'root',
        'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
      };
      const api = await flux({
        kustomizations: [
          {
            ...ready,
            metadata: { ...ready.metadata, labels },
            spec: { postBuild: { substitute: { tag: '1.0.0' } } },
          },
          {
            metadata: { name: 'root', namespace: 'flux-system' },
            status: { lastAttemptedRevision },
          },
        ],
        alerts: [podinfoAlert],
      });
      expect(await api.ask()).toBe(expected);
    },
  );

  it('reads all pages with the token from a file and applies mappings', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'asking-'));
    const tokenFile = path.join(folder, 'token');
    writeFileSync(tokenFile, 'of-the-service-account\n');
    const ready = kustomization(['True', 'ReconciliationSucceeded']);
    const named = (name: string) => ({
      ...ready,
      metadata: { ...ready.metadata, name },
    });
    const api = await flux(
      { kustomizations: ['a', 'b', 'shop-dev'].map(named), helmreleases: [] },
      {
        ask: { token: undefined, tokenFile, namespaces: ['apps'] },
        sender: {
          mappings: [
            {
              name: '*-dev',
              entityRef: 'component:podinfo',
              stage: 'dev',
              target: 'dev',
            },
          ],
        },
      },
    );
    expect(await api.ask()).toBe(`Succeeded ${applied}`);
    expect(api.server.recorded.map(({ path: asked }) => asked)).toContain(
      '/root/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/apps/kustomizations?limit=500&continue=2',
    );
    expect(api.server.recorded[0].headers.authorization).toBe(
      'Bearer of-the-service-account',
    );
    rmSync(folder, { recursive: true });
    await api.ask();
    expect(api.logger.warn).toHaveBeenCalledWith(
      expect.stringContaining(`Cannot read file ${tokenFile}.`),
    );
  });

  it('merges the metadata of Alerts and annotations as Flux does', async () => {
    const ready = kustomization(['True', 'ReconciliationSucceeded']);
    const labelled = (app: string) => ({
      metadata: { namespace: 'flux-system' },
      spec: {
        eventMetadata: { ...ALERT, 'promotions.stage': app },
        eventSources: [
          {
            kind: 'Kustomization',
            name: '*',
            namespace: 'apps',
            matchLabels: { app },
          },
        ],
      },
    });
    const metadata = {
      ...ready.metadata,
      labels: { app: 'dev' },
      annotations: {
        'event.toolkit.fluxcd.io/promotions.stage': 'overruled',
        'promotions.target': 'nothing that Flux would send',
      },
    };
    const api = await flux({
      kustomizations: [{ ...ready, metadata }],
      alerts: [labelled('other'), labelled('dev'), { spec: {} }],
    });
    expect(await api.ask()).toBe(`Succeeded ${applied}`);
  });

  it('logs a warning if Flux is not installed', async () => {
    const api = await flux({});
    await api.ask();
    expect(api.logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('has neither Kustomizations nor HelmReleases'),
    );
  });
});
