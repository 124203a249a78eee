import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  ArtifactInput,
  PromotionRefusedError,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import { execFile } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { promisify } from 'node:util';
import ociModule from '..';
import { Cosign } from '../__testUtils__/Cosign';
import { ReferrersApi } from '../__testUtils__/ReferrersApi';
import { RegistryProxy } from '../__testUtils__/RegistryProxy';
import {
  ISSUER,
  SimulatedSigstore,
  WORKFLOW,
} from '../__testUtils__/SimulatedSigstore';

jest.setTimeout(120_000);

const SHOP = 'https://git.example/acme/shop';
const KEY = { key: 'release' };
const FORMATS = [
  ['tag', 'tag', false],
  ['bundle', 'bundle', false],
  ['bundle-api', 'bundle', true],
] as const;

const KEY_TYPES = [
  ['p-384', 'bundle', generateKeyPairSync('ec', { namedCurve: 'P-384' })],
  ['p-521', 'tag', generateKeyPairSync('ec', { namedCurve: 'P-521' })],
  ['rsa', 'bundle', generateKeyPairSync('rsa', { modulusLength: 2048 })],
  ['ed25519', 'bundle', generateKeyPairSync('ed25519')],
] as const;

/** The settings of each pipeline's check. Its repository has the same name. */
const CHECKS: Record<string, object> = {
  ...Object.fromEntries(
    FORMATS.map(([name]) => [name, { ...KEY, provenance: SHOP }]),
  ),
  ...Object.fromEntries(KEY_TYPES.map(([key]) => [key, { key }])),
  copied: KEY,
  chart: KEY,
  unreachable: KEY,
  undigested: KEY,
  classic: KEY,
  empty: KEY,
  ungranted: KEY,
  replicated: KEY,
  'allow-empty': { ...KEY, allowEmpty: true },
  'only-provenance': { ...KEY, provenance: SHOP, provenanceOnly: true },
  keyless: { identity: WORKFLOW, issuer: ISSUER },
};

const proxy = new RegistryProxy();
let registry: RunningRegistry;
let backend: RunningBackend;
let release: Cosign;
let team: Cosign;
let sigstore: SimulatedSigstore;

afterAll(async () => {
  await backend?.stop();
  await registry?.stop();
  proxy.stop();
});
const directory = createMockDirectory();

const gate = (settings: object) => ({
  name: 'signed',
  check: { uses: 'signature', with: settings, ttl: '1s' },
});

function document(name: string, stage: object) {
  const steps = [{ uses: 'compose-output', with: { done: true } }];
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { stages: [{ name: 'prod', promotion: { steps }, ...stage }] },
  });
}

beforeAll(async () => {
  registry = await startRegistry(directory.resolve('registry'));
  proxy.upstream = registry.url;
  await proxy.start();
  [release, team] = await Promise.all(
    ['release', 'team'].map(name => Cosign.withNewKey(directory.resolve(name))),
  );
  sigstore = await SimulatedSigstore.create();
  const documents = {
    ...Object.fromEntries(
      Object.entries(CHECKS).map(([name, settings]) => [
        name,
        document(name, { gates: [gate(settings)] }),
      ]),
    ),
    expired: document('expired', {
      gates: [gate(KEY)],
      promotion: {
        steps: [
          {
            uses: 'oci-copy',
            with: {
              from: `${proxy.url}/acme/expired`,
              to: `${proxy.url}/acme/prod`,
            },
          },
        ],
      },
    }),
    // Its own requirement has the name of the policy's.
    mandatory: document('mandatory', {
      environment: 'production',
      gates: [gate({ key: 'team' })],
    }),
  };
  const signingKeys = [
    { name: 'release', publicKey: release.publicKey },
    { name: 'team', publicKey: release.publicKey },
    { name: 'team', publicKey: team.publicKey },
    ...KEY_TYPES.map(([name, , { publicKey }]) => ({
      name,
      publicKey: publicKey.export({ type: 'spki', format: 'pem' }).toString(),
    })),
  ];
  const repositories = [
    {
      url: `${proxy.url}/acme/*`,
      allowLoopback: true,
      allowRegistryPush: true,
    },
  ];
  backend = await startBackend({
    features: [ociModule],
    documents,
    config: {
      promotions: {
        oci: { signingKeys, trustedRoot: JSON.stringify(sigstore.trustedRoot) },
        grants: [{ name: 'registry', repositories }],
        environments: [{ name: 'production' }],
        policies: [
          { name: 'supply', environments: ['production'], gates: [gate(KEY)] },
        ],
      },
    },
  });
}, 60_000);

beforeEach(() => {
  proxy.reset();
  proxy.referrersApi = undefined;
});

const repositoryOf = (name: string) =>
  new ImageRepository(`${registry.url}/v2/acme/${name}`);
const nameOf = (name: string) => `${new URL(proxy.url).host}/acme/${name}`;
const requestsFor = (name: string) =>
  proxy.requests.filter(({ url }) => url.pathname.includes(`/acme/${name}/`));
const provenance = (repository: string) => ({
  buildDefinition: {
    buildType: 'https://actions.github.io/buildtypes/workflow/v1',
    externalParameters: { workflow: { repository } },
  },
  runDetails: { builder: { id: 'https://ci.example' } },
});

async function pushImage(name: string, platform?: string) {
  const { digest } = await repositoryOf(name).image('1.0.0', { platform });
  const repository = nameOf(name);
  const artifact = { kind: 'image', repository, tag: '1.0.0', digest } as const;
  return { artifact, digest, reference: `${repository}@${digest}` };
}

async function createVersion(name: string, ...artifacts: ArtifactInput[]) {
  const { client } = backend;
  const entityRef = `component:default/${name}`;
  const [{ id }] = (await client.listPipelines({ entityRef })).items;
  // A version that waits for a missing image would never reach the check.
  const { id: freight } = await client.createFreight(id, {
    artifacts,
    allowMissing: true,
  });
  const request = { stage: 'prod', freight };
  /** Waits for a result of a requirement. */
  const result = (
    isExpected: (requirement: Requirement) => unknown,
    requirementId = 'signed',
  ) =>
    until(async () => {
      const { items } = await client.getDecisions(id, request);
      const found = items[0].requirements.find(it => it.id === requirementId)!;
      return Boolean(isExpected(found)) && found;
    });
  return {
    result,
    report: (type: string) =>
      client.reportCondition(id, 'prod', type, { status: 'True', freight }),
    promote: () => client.createPromotion(id, request),
    met: (requirementId?: string) =>
      result(it => it.status === 'Met', requirementId),
    unmet: (text: string, requirementId?: string) =>
      result(
        it => it.status === 'Unmet' && it.message.includes(text),
        requirementId,
      ),
    /** Waits for a check that has started after this call. */
    async recheck(requirementId?: string) {
      let since: string | undefined;
      for (let round = 0; round < 3; round++) {
        const last = since;
        ({ since } = await result(
          it => it.status !== 'Waiting' && it.since !== last,
          requirementId,
        ));
      }
    },
  };
}

it.each(FORMATS)(
  'verifies the signature and provenance of the real cosign: %s',
  async (name, format, hasReferrersApi) => {
    proxy.referrersApi = hasReferrersApi ? new ReferrersApi() : undefined;
    const { artifact, reference } = await pushImage(name);
    await release.attest(
      reference,
      format,
      'slsaprovenance1',
      provenance(`${SHOP}-fork`),
    );
    await team.sign(reference, format);
    const version = await createVersion(name, artifact);
    await version.unmet(
      `${name} 1.0.0 is not signed by the key release. Its signature was rejected: it was made with another key`,
    );

    await release.sign(reference, format);
    await version.unmet(`Its provenance was rejected: it names ${SHOP}-fork`);

    await release.attest(
      reference,
      format,
      'slsaprovenance1',
      provenance(SHOP),
    );
    expect((await version.met()).message).toContain(
      `Signed by the key release, built from ${SHOP}`,
    );
  },
  60_000,
);

it.each(KEY_TYPES)(
  'checks a signature of the real cosign with a %s key (%s)',
  async (name, format, { privateKey }) => {
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
    const cosign = await Cosign.withKey(directory.resolve(name), pem);
    const { artifact, reference } = await pushImage(name);
    await cosign.sign(reference, format);
    const version = await createVersion(name, artifact);
    const { message } = await version.result(it => it.status !== 'Waiting');
    expect(message).toContain(
      name === 'ed25519'
        ? 'the Ed25519ph of cosign 3, which is not supported'
        : `Signed by the key ${name}`,
    );
  },
);

it("a policy's requirement ignores the document, and is cached", async () => {
  const { artifact, reference } = await pushImage('mandatory');
  await team.sign(reference, 'bundle');
  const version = await createVersion('mandatory', artifact);
  await version.met();
  await Promise.all(['signed', 'signature'].map(version.report));
  await version.unmet('is not signed by the key release', 'supply/signed');
  await expect(version.promote()).rejects.toThrow(PromotionRefusedError);
  proxy.reset();
  await version.recheck('supply/signed');
  const downloads = requestsFor('mandatory').filter(({ url }) =>
    /\/(blobs|manifests)\/sha256:/.test(url.pathname),
  );
  expect(downloads).toEqual([]);

  await release.sign(reference, 'bundle');
  await version.met('supply/signed');
  proxy.reset();
  await version.recheck('supply/signed');
  expect(requestsFor('mandatory')).toEqual([]);
}, 60_000);

it('checks every image, and rejects the signature of another digest', async () => {
  const signed = await pushImage('original', 'linux/arm64');
  const { artifact, digest } = await pushImage('copied');
  await release.sign(signed.reference, 'tag');
  const tagOf = (of: string) => `${of.replace(':', '-')}.sig`;
  await promisify(execFile)('crane', [
    'copy',
    `${nameOf('original')}:${tagOf(signed.digest)}`,
    `${nameOf('copied')}:${tagOf(digest)}`,
  ]);
  const version = await createVersion('copied', signed.artifact, artifact);
  const { message } = await version.unmet('it is for another digest');
  expect(message).not.toContain('original');
});

it('finds the signature in the repository that the stage copies to', async () => {
  const { artifact, digest } = await pushImage('prod');
  const version = await createVersion('expired', {
    ...artifact,
    repository: nameOf('expired'),
  });
  await version.unmet('is not signed');
  await release.sign(`${nameOf('prod')}@${digest}`, 'bundle');
  expect((await version.met()).message).toContain('Signed by');
});

it('reads a signature again whose blob was missing', async () => {
  const { artifact, reference } = await pushImage('replicated');
  await release.sign(reference, 'tag');
  proxy.intercept = ({ url }) =>
    url.pathname.includes('/blobs/') && { status: 404 };
  const version = await createVersion('replicated', artifact);
  await version.unmet('is not signed');
  proxy.reset();
  expect((await version.met()).message).toContain('Signed by');
});

it('verifies a chart, and notices that its tag was moved', async () => {
  const repository = repositoryOf('chart');
  const push = async (content: string) =>
    repository.manifest('1.0.0_7', {
      config: await repository.blob(
        'application/vnd.cncf.helm.config.v1+json',
        '{}',
      ),
      layers: [await repository.blob('application/octet-stream', content)],
    });
  const { digest } = await push('signed');
  await release.sign(`${nameOf('chart')}@${digest}`, 'bundle');
  const version = await createVersion('chart', {
    kind: 'chart',
    repository: `oci://${nameOf('chart')}`,
    version: '1.0.0+7',
  });
  await version.met();
  await push('unsigned');
  expect((await version.unmet('')).message).toContain(
    'chart 1.0.0+7 is not signed',
  );
});

it('accepts provenance without a signature with `provenanceOnly`', async () => {
  const { artifact, reference } = await pushImage('only-provenance');
  await release.attest(
    reference,
    'bundle',
    'slsaprovenance1',
    provenance(SHOP),
  );
  const version = await createVersion('only-provenance', artifact);
  expect((await version.met()).message).toContain('built from');
});

it('verifies a simulated keyless signature', async () => {
  const { artifact, digest } = await pushImage('keyless');
  const repository = repositoryOf('keyless');
  const { mediaType, content, annotations } =
    await sigstore.simpleSigning(digest);
  await repository.manifest(`${digest.replace(':', '-')}.sig`, {
    config: await repository.blob('application/json', '{}'),
    layers: [{ ...(await repository.blob(mediaType, content)), annotations }],
  });
  const version = await createVersion('keyless', artifact);
  expect((await version.met()).message).toContain(`Signed by ${WORKFLOW}`);
});

it('waits for an unreachable registry, and says why', async () => {
  const { artifact } = await pushImage('unreachable');
  proxy.intercept = () => ({ status: 502 });
  const version = await createVersion('unreachable', artifact);
  expect(await version.result(it => it.details?.failures)).toMatchObject({
    status: 'Waiting',
    message: expect.stringContaining(
      'Cannot verify unreachable 1.0.0. The registry returned HTTP 502',
    ),
  });
});

describe('a version that cannot be verified', () => {
  const generic = { kind: 'generic', name: 'app', version: '1' } as const;

  it.each<[string, () => ArtifactInput, string]>([
    [
      'undigested',
      () => ({ kind: 'image', repository: nameOf('missing'), tag: '1' }),
      'missing 1 has no digest',
    ],
    [
      'classic',
      () => ({
        kind: 'chart',
        name: 'app',
        repository: proxy.url,
        version: '1',
      }),
      'it is not in an OCI registry',
    ],
    [
      'ungranted',
      () => ({
        kind: 'image',
        repository: `${new URL(proxy.url).host}/other`,
        digest: `sha256:${'a'.repeat(64)}`,
      }),
      'may not reach the repository',
    ],
    ['empty', () => generic, 'has no image or chart'],
  ])('is blocked: %s', async (name, artifact, message) => {
    const version = await createVersion(name, artifact());
    expect((await version.unmet('')).message).toContain(message);
  });

  it('passes without images and charts with `allowEmpty`', async () => {
    const version = await createVersion('allow-empty', generic);
    expect((await version.met()).message).toContain('has no image or chart');
  });
});
