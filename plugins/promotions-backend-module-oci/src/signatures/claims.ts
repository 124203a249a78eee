import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import { Bundle } from '@sigstore/bundle';
import { z } from 'zod';

export type ClaimKind = 'signature' | 'provenance';

/** The meaning of a signed payload. */
export interface Claim {
  kind: ClaimKind;
  /** The digests that it is about. */
  subjects: string[];
  /** For provenance: the source repository, if it names one. */
  repository?: string;
}

const IN_TOTO = 'application/vnd.in-toto+json';

/** Other attestations, such as a scan result, do not count as a signature. */
export const PREDICATE_KINDS = new Map<string, ClaimKind>([
  ['https://sigstore.dev/cosign/sign/v1', 'signature'],
  ['https://slsa.dev/provenance/v0.2', 'provenance'],
  ['https://slsa.dev/provenance/v1', 'provenance'],
]);

/**
 * The fields in which builders name the source. Dependencies and materials do
 * not count, because a build can have any repository among them.
 */
const SOURCE_FIELDS = [
  'buildDefinition.externalParameters.workflow.repository',
  'buildDefinition.externalParameters.source',
  'buildDefinition.externalParameters.source.uri',
  'buildDefinition.externalParameters.configSource.uri',
  'invocation.configSource.uri',
];

const simpleSigningSchema = z.object({
  critical: z.object({
    type: z.literal('cosign container image signature'),
    image: z.object({ 'docker-manifest-digest': z.string() }),
  }),
});

const statementSchema = z.object({
  subject: z.array(z.object({ digest: z.record(z.string(), z.string()) })),
  predicateType: z.string(),
  predicate: z.unknown().optional(),
});

/**
 * @param layer - the content of the layer, which a message signature signs
 * @returns undefined for any other payload
 * @throws SyntaxError if the payload is not JSON
 */
export function readClaim(
  { content }: Bundle,
  layer: string,
): Claim | undefined {
  if (content.$case === 'messageSignature') {
    const { data } = simpleSigningSchema.safeParse(JSON.parse(layer));
    const digest = data?.critical.image['docker-manifest-digest'];
    return digest ? { kind: 'signature', subjects: [digest] } : undefined;
  }
  const { payloadType, payload } = content.dsseEnvelope;
  const { data } = statementSchema.safeParse(JSON.parse(payload.toString()));
  const kind = data && PREDICATE_KINDS.get(data.predicateType);
  if (payloadType !== IN_TOTO || !kind) {
    return undefined;
  }
  return {
    kind,
    subjects: data.subject
      .flatMap(({ digest }) => Object.entries(digest))
      .map(([algorithm, hex]) => `${algorithm}:${hex}`),
    repository: SOURCE_FIELDS.map(path =>
      path
        .split('.')
        .reduce((value, key) => Object(value)[key], data.predicate),
    ).find(value => typeof value === 'string'),
  };
}

/** @param source - such as `git+https://github.com/acme/shop@refs/heads/main` */
export function matchesRepository(pattern: string, source: string): boolean {
  const url = source
    .replace(/^git\+/, '')
    .replace(/^([^/]*\/\/[^/]+\/[^@]*)@.*/s, '$1');
  return matchesGlob(repositoryKey(pattern), repositoryKey(url));
}
