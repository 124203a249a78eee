import { withoutScheme } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  isTerminal,
  StepContext,
  StepResult,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  addressOf,
  PushContext,
  readAddress,
  Registries,
  TAG,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { tagOfVersion } from '../registry/manifests';
import { readReference } from '../registry/reference';
import { Repository } from '../registry/Repository';
import { ArtifactCopy, requireManifest } from './ArtifactCopy';
import { Destination } from './Destination';
import { ResolvedReference, resolveReference } from './resolveReference';

const configSchema = z.strictObject({
  from: z
    .string()
    .max(1024)
    .refine(
      readReference,
      'Must be a lowercase repository, optionally with :tag or @digest, such as ghcr.io/acme/shop.',
    )
    .describe(
      "Source repository. Without `:tag` or `@digest`, the version's image or chart from it is copied.",
    ),
  to: z
    .string()
    .max(512)
    .refine(
      readAddress,
      'Must be a lowercase repository without tag or digest, such as ghcr.io/acme/prod/shop. Set the tag with `tag`.',
    )
    .describe('Destination repository. To retag, repeat that of `from`.'),
  tag: z
    .string()
    .refine(
      text => TAG.test(tagOfVersion(text)),
      'Must be a single tag, such as 1.2.3.',
    )
    .optional()
    .describe("Tag in the destination. Default: the source's tag, if any."),
  overwrite: z
    .boolean()
    .default(false)
    .describe('Whether to move the tag if it points to another digest.'),
});

const outputSchema = z.object({
  repository: z.string().describe('Destination repository, without a scheme.'),
  tag: z.string().optional().describe('Tag in the destination.'),
  digest: z.string().describe('Digest, which is the same as in the source.'),
  reference: z.string().describe('`repository:tag@digest`.'),
});

type Context = StepContext<z.infer<typeof configSchema>>;
type Result = StepResult<z.infer<typeof outputSchema>>;

/** The step `oci-copy`. */
export function createOciCopyRunner(registries: Registries): StepRunner {
  return createStepRunner({
    uses: 'oci-copy',
    description:
      'Copies or retags an image or chart, with all platforms and signatures.',
    writes: () => 'artifacts',
    schema: { config: configSchema, output: outputSchema },
    defaults: { timeout: 30 * 60_000, errorThreshold: 3 },
    secretFields: [],
    files: () => ({}),
    needs: ({ from, to }) => ({
      repositories: [readReference(from)?.address, readAddress(to)].flatMap(
        address => address?.url ?? [],
      ),
    }),
    async run(context) {
      const attempt = new AbortController();
      const signal = AbortSignal.any([context.signal, attempt.signal]);
      try {
        return await copy(registries, { ...context, signal });
      } finally {
        // Stops the other transfers after one has failed.
        attempt.abort();
      }
    },
  });
}

async function copy(registries: Registries, context: Context): Promise<Result> {
  const { config, freight, attempt } = context;
  const from = resolveReference(config.from, freight);
  const tag = config.tag ? tagOfVersion(config.tag) : from.tag;
  const source = new Repository(
    await registries.open(from.address.url, context),
    from.address,
  );
  const destination = await openDestination(registries, context, source);
  const { manifest, repository: found } = await readManifest(
    from,
    tag,
    source,
    destination,
  );
  const { digest } = manifest;
  const image = [withoutScheme(from.address.url), from.tag].filter(Boolean);
  await (context as PushContext).beforeUpdate?.({
    name: config.to,
    after: { [tag ?? 'digest']: `${image.join(':')}@${digest}` },
  });
  destination.assertWritable(tag ?? digest);
  const repository = withoutScheme(destination.address.url);
  const name = tag ? `${repository}:${tag}` : repository;

  // Only the first attempt can report that nothing was written, because an
  // earlier one may have written without recording it.
  const unchanged = attempt > 1 ? {} : { left: [] };
  const conflict = (existing: string): Result => ({
    status: 'Failed',
    terminal: true,
    message: `${name} already points to ${existing}. Choose another tag, or set \`overwrite: true\` to move it.`,
    ...(!destination.hasChanged && unchanged),
  });
  const isTaken = (existing?: string): existing is string =>
    existing !== undefined && existing !== digest && !config.overwrite;

  const before = tag && (await destination.digestOf(tag));
  if (isTaken(before)) {
    return conflict(before);
  }
  if (destination.address.url !== found.address.url) {
    await new ArtifactCopy(source, destination).copy(manifest);
  }
  // The tag comes last, so that it never names an incomplete or unsigned image.
  // It is read again, because the copy can take minutes.
  const current = tag && (await destination.digestOf(tag));
  if (isTaken(current)) {
    return conflict(current);
  }
  if (tag && current !== digest) {
    await destination.putManifest(tag, manifest);
  }
  const reference = `${name}@${digest}`;
  const warnings = destination.outdatedTags
    .map(
      it =>
        ` Warning: newer signatures or attestations were not added, because the registry refused to move the tag ${it}.`,
    )
    .join('');
  return {
    status: 'Succeeded',
    output: { repository, tag, digest, reference },
    ...(destination.hasChanged
      ? {
          message: `Copied to ${reference}.${warnings}`,
          left: [{ revision: digest, repository: destination.address.url }],
        }
      : { message: `${reference} is up to date.${warnings}`, ...unchanged }),
  };
}

/**
 * Falls back to an earlier copy, so that a rollback does not depend on the
 * retention or the availability of the build registry.
 */
async function readManifest(
  from: ResolvedReference,
  tag: string | undefined,
  source: Repository,
  destination: Repository,
) {
  try {
    const manifest = await requireManifest(source, from.digest ?? from.tag!);
    return { manifest, repository: source };
  } catch (error) {
    const manifest = from.copy && (await destination.manifest(from.copy));
    // While the source is only temporarily unavailable, use the copy only if it has its
    // tag. The tag is written last, so a copy without it may lack its signatures.
    if (
      manifest &&
      (isTerminal(error) ||
        (tag && (await destination.digestOf(tag)) === manifest.digest))
    ) {
      return { manifest, repository: destination };
    }
    throw error;
  }
}

async function openDestination(
  registries: Registries,
  context: Context,
  { address: from }: Repository,
): Promise<Destination> {
  const address = addressOf(context.config.to);
  const isSameRegistry =
    new URL(from.url).origin === new URL(address.url).origin;
  const mountFrom = isSameRegistry ? from.path : undefined;
  const granted = await context.outbound.repository(address.url, {
    registryPush: true,
  });
  return new Destination(
    await registries.open(address.url, context, { mountFrom }),
    address,
    { granted, mountFrom },
  );
}
