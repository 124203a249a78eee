import { ConfigReader } from '@backstage/config';
import { parseGates } from '@promotions/backstage-plugin-promotions-common/internal';
import { Registries } from '@promotions/backstage-plugin-promotions-node/internal';
import { createSignatureSource } from './signatureSource';
import { Trust } from './Trust';

const source = createSignatureSource(
  new Registries(async () => undefined),
  new Trust(new ConfigReader({})),
);

function policyError(settings: object, sources = [source]) {
  const gate = { name: 'signed', check: { uses: 'signature', with: settings } };
  const conditionSources = new Map(sources.map(it => [it.uses, it]));
  return parseGates([gate], { registry: { conditionSources } }).errors?.[0]
    .message;
}

describe("a policy's signature check", () => {
  it('accepts literal settings with wildcards', () => {
    const provenance = 'https://git.example/acme/*';
    expect(policyError({ key: 'release', provenance })).toBeUndefined();
  });

  it.each([
    { key: '${{ stage.labels.key }}' },
    { key: 'release', allowEmpty: '${{ freight.metadata.empty }}' },
    { key: 'a', provenance: 'https://git.example/${{ entity.metadata.name }}' },
  ])('rejects the expression in %j', settings => {
    expect(policyError(settings)).toContain('A policy cannot use');
  });

  it('rejects a pattern whose end would be ignored as a query', () => {
    const provenance = 'https://git.example/acme/*?-prod';
    expect(policyError({ key: 'release', provenance })).toContain('without');
  });

  it('names the missing module', () => {
    expect(policyError({ key: 'release' }, [])).toContain('module-oci');
  });
});
