import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import * as fc from 'fast-check';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import {
  ALERT,
  application,
  aSender,
  helmRelease,
  kustomization,
} from '../__testUtils__/bodies';
import { EventRefusedError } from '../errors';
import { EVENT_FORMATS, EventMapping } from '../Sender';
import { readFormat, SentEvent } from '.';

const COMMIT = '6b1f9cde35a3d7a2dd6d2f0a9c4e4c8f0a1b2c3d';

function flux(body: unknown, mappings: EventMapping[] = []) {
  return read('flux', body, mappings);
}

function argoCd(body: unknown, mappings: EventMapping[] = []) {
  return read('argocd', body, mappings);
}

function read(
  format: 'flux' | 'argocd',
  body: unknown,
  mappings: EventMapping[],
) {
  const reading = readFormat(format, body, aSender({ mappings }));
  return 'ignored' in reading ? reading : (reading.event as { id: string });
}

const isEvent = (value: unknown) =>
  operations.receiveDeploymentEvent.body!.safeParse(value).success;

it.each([
  ['promotions', kustomization(), 'flux'],
  ['argocd', kustomization(), 'flux'],
  ['promotions', application(), 'argocd'],
  ['flux', application(), 'argocd'],
] as const)(
  'suggests the right format if a sender of format %s sends another',
  (format, body, meant) => {
    expect(() => readFormat(format, body, aSender())).toThrow(
      `\`format: ${meant}\``,
    );
  },
);

describe('a Flux event', () => {
  it('is parsed with the metadata of its Alert', () => {
    const event = flux(kustomization());
    expect(event).toEqual({
      id: expect.stringMatching(/^[0-9a-f]{64}$/),
      at: '2026-12-01T12:00:00Z',
      entityRef: 'component:default/podinfo',
      pipeline: undefined,
      stage: 'dev',
      target: 'dev',
      revision: `main@sha1:${COMMIT}`,
      phase: 'Succeeded',
      message: 'Reconciliation finished in 1.2s, next run in 10m0s',
      diagnosis: {
        announcesChanges: true,
        unchecked: expect.stringContaining('wait: true'),
      },
    });
    const { diagnosis: _, ...sent } = event as Record<string, unknown>;
    expect(isEvent(sent)).toBe(true);
  });

  it.each([
    `main@sha1:${COMMIT}`,
    `sha1:${COMMIT}`,
    '6.7.0+1',
    `latest@sha256:${'a'.repeat(64)}`,
  ])('keeps the reported revision %s', revision => {
    const metadata = { ...ALERT, revision };
    expect(flux(kustomization({ metadata }))).toMatchObject({ revision });
  });

  it('converts a legacy revision to the current form', () => {
    const metadata = { ...ALERT, revision: `feature/a/${COMMIT}` };
    expect(flux(kustomization({ metadata }))).toMatchObject({
      revision: `feature/a@sha1:${COMMIT}`,
    });
  });

  it.each([
    ['info', 'ReconciliationSucceeded', 'Succeeded'],
    ['info', 'InstallSucceeded', 'Succeeded'],
    ['info', 'UpgradeSucceeded', 'Succeeded'],
    ['info', 'TestSucceeded', 'Succeeded'],
    ['info', 'RollbackSucceeded', 'Succeeded'],
    ['info', 'Progressing', 'Started'],
    ['error', 'HealthCheckFailed', 'Failed'],
    ['error', 'ReconciliationFailed', 'Failed'],
    ['error', 'BuildFailed', 'Failed'],
    ['error', 'UpgradeFailed', 'Failed'],
  ])('%s %s is %s', (severity, reason, phase) => {
    expect(flux(kustomization({ severity, reason }))).toMatchObject({ phase });
  });

  it.each([
    ['info', 'DependencyNotReady'],
    ['info', 'UninstallSucceeded'],
    ['error', 'UninstallFailed'],
    ['info', 'DriftCorrected'],
    ['error', 'DriftCorrectionFailed'],
    ['error', 'DriftDetected'],
    ['error', 'ArtifactFailed'],
    ['info', 'SomethingNew'],
    ['error', 'SomethingNew'],
    ['error', 'RollbackFailed'],
    ['error', 'PendingRelease'],
    ['error', 'InvalidCELExpression'],
    ['error', 'Progressing'],
    ['trace', 'ReconciliationSucceeded'],
  ])('ignores %s %s', (severity, reason) => {
    expect(flux(kustomization({ severity, reason }))).toEqual({
      ignored: expect.stringContaining(reason),
    });
  });

  it('is ignored without a revision', () => {
    const { revision: _, ...metadata } = kustomization().metadata;
    for (const reason of ['ReconciliationFailed', 'AccessDenied']) {
      expect(
        flux(kustomization({ severity: 'error', reason, metadata })),
      ).toEqual({ ignored: expect.stringContaining(reason) });
    }
  });

  it.each([
    ['info', 'Deployment/apps/podinfo deleted'],
    ['info', 'Deployment/apps/podinfo deleted\nSecret/apps/podinfo skipped'],
    ['error', 'pruning for deleted resource failed'],
  ])('is ignored for a deleted Kustomization: %s %s', (severity, message) => {
    expect(flux(kustomization({ severity, message }))).toEqual({
      ignored: expect.any(String),
    });
  });

  it('keeps its ID when resent, and gets another if any field differs', () => {
    const { id } = flux(kustomization()) as { id: string };
    const { metadata, ...rest } = kustomization();
    const reversed = Object.fromEntries(Object.entries(metadata).reverse());
    expect(flux({ metadata: reversed, ...rest })).toMatchObject({ id });
    for (const change of [
      { timestamp: '2026-12-01T12:00:01Z' },
      { reason: 'InstallSucceeded' },
      { message: 'Other.' },
      { involvedObject: { ...rest.involvedObject, name: 'other' } },
      { metadata: { ...metadata, revision: '7' } },
    ]) {
      const other = flux(kustomization(change)) as { id: string };
      expect(other.id).not.toBe(id);
    }
  });

  it('uses the first matching mapping and substitutes its wildcards', () => {
    const mappings = [
      { kind: 'Kustomization', stage: 'never' },
      {
        kind: 'HelmRelease',
        name: '*-prod',
        entityRef: 'component:default/$1',
        stage: 'prod',
        target: 'main',
      },
      { namespace: '*', name: '*', entityRef: 'component:other/other' },
    ];
    expect(flux(helmRelease(), mappings)).toMatchObject({
      entityRef: 'component:default/podinfo',
      stage: 'prod',
      target: 'main',
      revision: '6.7.0',
    });
    const staging = { kind: 'HelmRelease', namespace: 'us', name: 'shop-a-qa' };
    expect(
      flux(helmRelease({ involvedObject: staging }), [
        ...mappings.slice(0, 2),
        {
          namespace: '*',
          name: '*-a-*',
          entityRef: 'component:$2',
          stage: '$3',
          target: '$1',
        },
      ]),
    ).toMatchObject({
      entityRef: 'component:default/shop',
      stage: 'qa',
      target: 'us',
    });
  });

  it('prefers the mapping and falls back to the metadata', () => {
    expect(
      flux(kustomization(), [{ name: 'podinfo-*', target: 'eu' }]),
    ).toMatchObject({ stage: 'dev', target: 'eu' });
  });

  it('takes the revision from `revisionFrom`', () => {
    const from = (revisionFrom: string) => ({
      entityRef: 'component:podinfo',
      stage: 'prod',
      target: 'eu',
      revisionFrom,
    });
    expect(flux(helmRelease(), [from('app-version')])).toMatchObject({
      revision: '6.7.0-rc.1',
    });
    expect(flux(helmRelease(), [from('oci-digest')])).toMatchObject({
      revision: `sha256:${'d'.repeat(64)}`,
    });
    expect(() => flux(helmRelease(), [from('constructor')])).toThrow(
      'The event metadata has no constructor, which the mapping needs for the revision. Available keys: revision, app-version, oci-digest.',
    );
  });

  it("accepts legacy metadata prefixes and prefers the controller's values", () => {
    const metadata = {
      'event.toolkit.fluxcd.io/promotions.stage': 'annotated',
      'event.toolkit.fluxcd.io/promotions.target': 'annotated',
      ...ALERT,
      'promotions.target': 'alerted',
      'kustomize.toolkit.fluxcd.io/revision': `main/${COMMIT}`,
      revision: 'of the Alert',
    };
    expect(flux(kustomization({ metadata }))).toMatchObject({
      stage: 'dev',
      target: 'alerted',
      revision: `main@sha1:${COMMIT}`,
    });
  });

  it('is rejected with the missing fields if it is not mapped to a stage', () => {
    expect(() => flux(helmRelease())).toThrow(
      new EventRefusedError(
        'HelmRelease eu/podinfo-prod is not mapped to a stage: neither a mapping of sender cluster-eu nor the metadata sets promotions.entityRef, promotions.stage, promotions.target.',
        422,
      ),
    );
  });

  it('has its message sanitized and truncated', () => {
    const message = `\u0007${'x'.repeat(998)}\u{1F600} and so on`;
    const event = flux(kustomization({ message }));
    expect(event).toMatchObject({
      message: 'x'.repeat(998).concat('\u{1F600}'),
    });
    expect(isEvent(event)).toBe(true);
    expect(flux(kustomization({ message: '\u0007' }))).toMatchObject({
      message: undefined,
    });
  });

  it.each([
    [{}],
    [null],
    [[]],
    ['text'],
    [kustomization({ involvedObject: { kind: 'A' } })],
    [kustomization({ reason: 7 })],
    [kustomization({ metadata: { revision: {} } })],
    [kustomization({ involvedObject: { kind: 'A', name: 'x'.repeat(254) } })],
  ])('is rejected if malformed: %j', body => {
    expect(() => flux(body)).toThrow(InputError);
  });
});

describe('an Argo CD notification', () => {
  it('is parsed from the documented template', () => {
    const event = argoCd(application());
    expect(event).toEqual({
      id: expect.stringMatching(/^[0-9a-f]{64}$/),
      at: '2026-12-01T12:00:00.000Z',
      entityRef: 'component:default/podinfo',
      pipeline: undefined,
      stage: 'prod',
      target: 'eu',
      revision: COMMIT,
      isManifestCommit: true,
      phase: 'Succeeded',
      url: 'https://argocd.example.com/applications/argocd/podinfo-prod',
      message: 'successfully synced (all tasks run)',
    });
    const { isManifestCommit: _internal, ...sent } = event as SentEvent;
    expect(isEvent(sent)).toBe(true);
  });

  it.each([
    ['Running', 'OutOfSync', 'Progressing', 'Started'],
    ['Terminating', 'OutOfSync', 'Progressing', 'Started'],
    ['Failed', 'OutOfSync', 'Healthy', 'Failed'],
    ['Error', 'OutOfSync', 'Healthy', 'Failed'],
    ['Succeeded', 'Synced', 'Healthy', 'Succeeded'],
    ['Succeeded', 'Synced', 'Progressing', 'Started'],
    ['Succeeded', 'Synced', 'Suspended', 'Started'],
    ['Succeeded', 'Synced', 'Degraded', 'Failed'],
    ['Succeeded', 'Synced', 'Missing', 'Failed'],
    ['', 'Synced', 'Healthy', 'Succeeded'],
    [null, 'Synced', 'Degraded', 'Failed'],
  ])('%s, %s and %s is %s', (phase, sync, health, expected) => {
    expect(argoCd(application({ phase, sync, health }))).toMatchObject({
      phase: expected,
    });
  });

  it('reports the health instead of the sync message if it fails after a sync', () => {
    const message = 'successfully synced (all tasks run)';
    const withHealth = (health: string) =>
      argoCd(application({ phase: 'Succeeded', health, message }));
    expect(withHealth('Degraded')).toMatchObject({
      message: 'Application podinfo-prod is Degraded.',
    });
    expect(withHealth('Healthy')).toMatchObject({ message });
  });

  it.each([['OutOfSync'], ['Unknown'], [null]])(
    'is ignored if it is %s without an operation',
    sync => {
      expect(argoCd(application({ phase: null, sync }))).toEqual({
        ignored: expect.any(String),
      });
    },
  );

  it('takes the revision from the image or source in `revisionFrom`', () => {
    const from = (revisionFrom: string) => [{ revisionFrom }];
    const image = (repository: string) =>
      argoCd(application(), from(`image:${repository}`));
    expect(image('ghcr.io/stefanprodan/podinfo')).toMatchObject({
      revision: '6.7.0',
    });
    expect(image('registry.example.com:5000/proxy')).toMatchObject({
      revision: `sha256:${'e'.repeat(64)}`,
    });
    const pinned = `ghcr.io/a/b:1.2@sha256:${'f'.repeat(64)}`;
    expect(
      argoCd(application({ images: [pinned] }), from('image:ghcr.io/a/b')),
    ).toMatchObject({ revision: `1.2@sha256:${'f'.repeat(64)}` });
    expect(() => image('ghcr.io/other/other')).toThrow(
      'runs no image ghcr.io/other/other',
    );
    const several = application({ revision: '', revisions: ['a', 'b'] });
    expect(argoCd(several)).toMatchObject({ revision: 'a' });
    expect(argoCd(several, from('revisions.1'))).toMatchObject({
      revision: 'b',
    });
    expect(argoCd(several, from('revisions.7'))).toEqual({
      ignored: 'Application podinfo-prod reports no revision.',
    });
  });

  it('does not use an image as the revision during a rollout or a running sync', () => {
    const images = ['ghcr.io/a/b:1.2', 'ghcr.io/a/b:1.3', 'ghcr.io/a/bc:7'];
    const mappings = [{ revisionFrom: 'image:ghcr.io/a/b' }];
    expect(() => argoCd(application({ images }), mappings)).toThrow(
      new ServiceUnavailableError(
        'Application podinfo-prod still runs 1.2 and 1.3 of image ghcr.io/a/b. Send the event again when only one is left.',
      ),
    );
    expect(argoCd(application({ images, phase: 'Running' }), mappings)).toEqual(
      { ignored: expect.any(String) },
    );
  });

  it('has no URL if Argo CD does not know its own', () => {
    const url = '/applications/argocd/podinfo-prod';
    expect(argoCd(application({ url }))).toMatchObject({
      phase: 'Succeeded',
      url: undefined,
    });
  });

  it('keeps its ID when resent, and gets another with a new timestamp', () => {
    const { id } = argoCd(application()) as { id: string };
    expect(argoCd(application())).toMatchObject({ id });
    expect(
      argoCd(application({ at: '2026-12-01T12:00:01.000Z' })),
    ).not.toMatchObject({ id });
  });

  it('keeps its ID across timestamps if it has healthSince', () => {
    const since = { healthSince: '2026-12-01T11:59:00Z' };
    const later = { at: '2026-12-01T12:01:00.000Z' };
    const { id } = argoCd(application(since)) as { id: string };
    expect(argoCd(application({ ...since, ...later }))).toMatchObject({ id });
    expect(
      argoCd(application({ healthSince: '2026-12-01T12:01:00Z' })),
    ).not.toMatchObject({ id });
  });

  it('can be assigned to a stage by a mapping', () => {
    expect(
      argoCd(application({ metadata: null }), [
        {
          kind: 'Application',
          namespace: 'argocd',
          name: '*-prod',
          entityRef: 'component:$1',
          stage: 'prod',
          target: 'eu',
        },
      ]),
    ).toMatchObject({ entityRef: 'component:default/podinfo', stage: 'prod' });
  });

  it.each([
    [{}],
    [null],
    [application({ images: 'a' })],
    [application({ at: 1 })],
  ])('is rejected if malformed: %j', body => {
    expect(() => argoCd(body)).toThrow(InputError);
  });
});

describe('an arbitrary body', () => {
  const near = (shape: object) =>
    fc.record(
      Object.fromEntries(
        Object.entries(shape).map(([key, value]) => [
          key,
          fc.oneof(fc.constant(value), fc.jsonValue(), fc.string()),
        ]),
      ),
      { requiredKeys: [] },
    );

  it.each(EVENT_FORMATS)(
    'is parsed or rejected as %s, without unexpected errors',
    async format => {
      const mappings = [{ name: '*-*', entityRef: 'a:$1', stage: '$2' }];
      await fc.assert(
        fc.property(
          fc.oneof(
            fc.jsonValue(),
            near(kustomization()),
            near(application()),
            near(helmRelease()),
          ),
          body => {
            let refused: unknown = new InputError('');
            try {
              readFormat(format, body, aSender({ mappings }));
            } catch (error) {
              refused = error;
            }
            expect([InputError, EventRefusedError]).toContain(
              (refused as Error).constructor,
            );
          },
        ),
        { seed: 1, numRuns: 500 },
      );
    },
  );
});
