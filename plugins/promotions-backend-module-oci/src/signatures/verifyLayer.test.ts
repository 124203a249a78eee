import { ConfigReader } from '@backstage/config';
import { generateKeyPairSync, sign } from 'node:crypto';
import {
  ISSUER,
  Job,
  Layer,
  SimulatedSigstore,
  WORKFLOW,
} from '../__testUtils__/SimulatedSigstore';
import { signatureConfig } from './config';
import { Trust } from './Trust';
import { verifyLayer } from './verifyLayer';

const DIGEST = `sha256:${'a'.repeat(64)}`;
const OTHER_DIGEST = `sha256:${'b'.repeat(64)}`;
const SHOP = 'https://git.example/acme/shop';
const SIGN = { predicateType: 'https://sigstore.dev/cosign/sign/v1' };

const trustWith = (oci: object) =>
  new Trust(new ConfigReader({ promotions: { oci } } as never));

let sigstore: SimulatedSigstore;
beforeAll(async () => {
  sigstore = await SimulatedSigstore.create();
});

function verify(
  { content, ...layer }: Layer,
  {
    root = sigstore.trustedRoot,
    trustedRoot = JSON.stringify(root, null, 2),
    identity = WORKFLOW,
  }: { root?: object; trustedRoot?: string; identity?: string } = {},
) {
  const signer = trustWith({ trustedRoot }).signer(
    signatureConfig.parse({ identity, issuer: ISSUER }),
  );
  return verifyLayer({ ...layer, digest: '', size: 0 }, content, {
    digest: DIGEST,
    signer,
    provenance: SHOP,
  });
}

describe.each(['tag', 'bundle'])(
  'a simulated keyless signature (%s)',
  format => {
    const signed = (job: Job = {}, by = sigstore, digest = DIGEST) =>
      format === 'tag'
        ? by.simpleSigning(digest, job)
        : by.statement(digest, 'bundle', SIGN, job);
    const problemOf = (...args: Parameters<typeof verify>) =>
      verify(...args)?.problem;

    it('is valid for its identity, and for a pattern of it', async () => {
      const layer = await signed();
      expect(verify(layer)).toEqual({ kind: 'signature' });
      expect(verify(layer, { identity: `${SHOP}/release.yml@*` })).toEqual({
        kind: 'signature',
      });
    });

    it.each<[Job, string]>([
      [{ identity: `${WORKFLOW}0` }, `its identity is ${WORKFLOW}0`],
      [{ identity: WORKFLOW.replace('git.', 'git-') }, 'its identity is'],
      [{ issuer: `${ISSUER}.org` }, `its issuer is ${ISSUER}.org`],
      [{ witness: 'none' }, 'expected 1 timestamps'],
      [{ witness: 'timestamp' }, 'expected 1 tlog entries'],
    ])('is rejected with %j', async (job, problem) => {
      expect(problemOf(await signed(job))).toContain(problem);
    });

    it('is rejected for another digest', async () => {
      expect(problemOf(await signed({}, sigstore, OTHER_DIGEST))).toBe(
        'it is for another digest',
      );
    });

    it('is rejected if its payload was changed', async () => {
      const layer = await signed({}, sigstore, OTHER_DIGEST);
      const original = (await signed()).content;
      const payload = /"payload":"[^"]*"/;
      const content =
        format === 'tag'
          ? original
          : layer.content.replace(payload, payload.exec(original)![0]);
      expect(problemOf({ ...layer, content })).toContain('mismatch');
    });

    it.each(['certificateAuthorities', 'tlogs', 'ctlogs'])(
      'is rejected if other %s are trusted',
      async part => {
        const { trustedRoot: other } = await SimulatedSigstore.create();
        const root = { ...sigstore.trustedRoot, [part]: other[part] };
        expect(problemOf(await signed(), { root })).toBeDefined();
      },
    );

    it('is rejected if the certificate had expired', async () => {
      const late = await SimulatedSigstore.create(3_600_000);
      expect(
        problemOf(await signed({}, late), { root: late.trustedRoot }),
      ).toContain('certificate');
    });

    it('is verified by the rules of its own root, among several', async () => {
      const internal = await SimulatedSigstore.create();
      const trustedRoot = [
        sigstore.trustedRoot,
        { ...internal.trustedRoot, tlogs: [] },
      ]
        .map(root => `${JSON.stringify(root)}\r\n`)
        .join('');
      const problem = async (job: Job, by: SimulatedSigstore) =>
        verify(await signed(job, by), { trustedRoot })!.problem;
      const job: Job = { witness: 'timestamp' };
      expect(await problem({}, sigstore)).toBeUndefined();
      expect(await problem(job, internal)).toBeUndefined();
      expect(await problem(job, sigstore)).toBeDefined();
      expect(await problem({}, await SimulatedSigstore.create())).toBeDefined();
    });

    it('needs only a timestamp in an instance without a log', async () => {
      const root = { ...sigstore.trustedRoot, tlogs: [] };
      expect(verify(await signed({ witness: 'timestamp' }), { root })).toEqual({
        kind: 'signature',
      });
      expect(
        problemOf(await signed({ witness: 'none' }), { root }),
      ).toBeDefined();
    });
  },
);

describe('simulated keyless provenance', () => {
  const v1 = (externalParameters: object, more: object = {}) => ({
    predicateType: 'https://slsa.dev/provenance/v1',
    predicate: { buildDefinition: { externalParameters, ...more } },
  });
  const v02 = (uri: string) => ({
    predicateType: 'https://slsa.dev/provenance/v0.2',
    predicate: { invocation: { configSource: { uri } } },
  });

  it.each([
    [v1({ workflow: { repository: SHOP } }), undefined],
    [v1({ source: SHOP }), undefined],
    [v1({ source: { uri: `git+${SHOP}.git@refs/heads/main` } }), undefined],
    [v1({ configSource: { uri: `${SHOP}.git#main` } }), undefined],
    [v02(`git+${SHOP}@refs/tags/v1`), undefined],
    [v02(`${SHOP}-fork`), `it names ${SHOP}-fork`],
    [
      v1({}, { resolvedDependencies: [{ uri: SHOP }] }),
      'it names no repository',
    ],
  ])('%j has the problem %s', async (claim, problem) => {
    const job = { repository: SHOP };
    for (const format of ['tag', 'bundle'] as const) {
      const layer = await sigstore.statement(DIGEST, format, claim, job);
      expect(verify(layer)).toEqual({ kind: 'provenance', problem });
    }
  });

  it('is rejected if a job of another repository signed it', async () => {
    const job = { repository: `${SHOP}-fork` };
    const layer = await sigstore.statement(DIGEST, 'bundle', v02(SHOP), job);
    expect(verify(layer)?.problem).toBe(`a job of ${SHOP}-fork signed it`);
  });
});

it.each([
  ['P-384', 'sha256', () => generateKeyPairSync('ec', { namedCurve: 'P-384' })],
  ['P-384', 'sha384', () => generateKeyPairSync('ec', { namedCurve: 'P-384' })],
  ['P-521', 'sha256', () => generateKeyPairSync('ec', { namedCurve: 'P-521' })],
  ['P-521', 'sha512', () => generateKeyPairSync('ec', { namedCurve: 'P-521' })],
  ['Ed25519', undefined, () => generateKeyPairSync('ed25519')],
])('verifies a %s key with the hash %s', async (_, hash, generate) => {
  const [trusted, other] = [generate(), generate()];
  const publicKey = trusted.publicKey.export({ type: 'spki', format: 'pem' });
  const signer = trustWith({ signingKeys: [{ name: 'a', publicKey }] }).signer(
    signatureConfig.parse({ key: 'a' }),
  );
  const { mediaType, content } = await sigstore.simpleSigning(DIGEST);
  const [valid, invalid] = [trusted, other].map(({ privateKey }) => {
    const signature = sign(hash, Buffer.from(content), privateKey);
    const annotations = {
      'dev.cosignproject.cosign/signature': signature.toString('base64'),
    };
    const layer = { mediaType, annotations, digest: '', size: 0 };
    return verifyLayer(layer, content, { digest: DIGEST, signer });
  });
  expect(valid).toEqual({ kind: 'signature' });
  expect(invalid?.problem).toContain('it was made with another key');
});

it('ignores other attestations and malformed layers', async () => {
  const scan = {
    predicateType: 'https://cosign.sigstore.dev/attestation/vuln/v1',
  };
  const layer = await sigstore.statement(DIGEST, 'bundle', scan);
  for (const content of [layer.content, '{}', 'null', '<html>']) {
    expect(verify({ ...layer, content })).toBeUndefined();
  }
});

it.each([
  [{ signingKeys: [{ name: 'a', publicKey: 'x' }] }, 'The key a in'],
  [{ trustedRoot: 'trusted_root.json' }, 'trustedRoot is invalid'],
  [{ trustedRoot: '{}' }, 'trustedRoot is invalid'],
  [{ trustedRoot: ' ' }, 'trustedRoot is invalid'],
])('the configuration %j fails at startup', (oci, message) => {
  expect(() => trustWith(oci)).toThrow(message);
});

it.each([
  [{ key: 'release' }, 'Unknown signing key release'],
  [{ identity: '*', issuer: ISSUER }, 'set promotions.oci.trustedRoot'],
])('%j needs configuration', (config, message) => {
  expect(() => trustWith({}).signer(signatureConfig.parse(config))).toThrow(
    message,
  );
});

it.each([
  {},
  { identity: WORKFLOW },
  { key: 'release', issuer: ISSUER },
  { key: '-----BEGIN PUBLIC KEY-----' },
  { key: 'release', provenance: 'acme/shop' },
  { key: 'release', provenanceOnly: true },
])('the settings %j are rejected', config => {
  expect(signatureConfig.safeParse(config).success).toBe(false);
});
