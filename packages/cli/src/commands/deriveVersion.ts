import {
  Artifact,
  ArtifactInput,
  CreateFreightRequest,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  artifactInputSchema,
  displayVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';

/**
 * Returns a request for the artifacts of `base`, with those of `request` in their places.
 * Labels and metadata describe one build, so they are not copied.
 *
 * @throws CliError if an artifact replaces none, because a mistyped name would keep the old one
 */
export function deriveVersion(
  base: Freight,
  request: CreateFreightRequest,
): CreateFreightRequest {
  const replacements = new Map<Artifact, ArtifactInput>();
  for (const artifact of request.artifacts) {
    const found = base.artifacts.filter(it => isReplacedBy(it, artifact));
    if (found.length !== 1 || replacements.has(found[0])) {
      const names = base.artifacts
        .map(it => `${it.name} (${it.kind})`)
        .join(', ');
      throw new CliError(
        'usage',
        `--from: each artifact must replace exactly one of ${displayVersion(base)}: ${names}. Name it, as in --image name=repo:tag.`,
      );
    }
    replacements.set(found[0], { ...artifact, name: found[0].name });
  }
  return {
    ...request,
    origin: request.origin ?? base.origin,
    artifacts: base.artifacts.map(it => replacements.get(it) ?? toInput(it)),
  };
}

function isReplacedBy(stored: Artifact, given: ArtifactInput): boolean {
  const repositoryOf = (it: Artifact | ArtifactInput) =>
    'repository' in it ? it.repository : undefined;
  return (
    stored.kind === given.kind &&
    (given.name
      ? given.name === stored.name
      : repositoryOf(given) === repositoryOf(stored))
  );
}

/** Drops the fields that the backend has added, which a request may not have. */
function toInput(artifact: Artifact): ArtifactInput {
  const { shape } = artifactInputSchema.options.find(
    it => it.shape.kind.value === artifact.kind,
  )!;
  return Object.fromEntries(
    Object.entries(artifact).filter(([key]) => key in shape),
  ) as ArtifactInput;
}
