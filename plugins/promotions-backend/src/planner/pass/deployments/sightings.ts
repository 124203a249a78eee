import {
  SET_IMAGE_STEP,
  isRecord,
  toInstant,
  toMillis,
  PipelineSnapshot,
  variablesIn,
  commitOf,
  freightMadeAt,
  parseReference,
  requireAllFreight,
  shortHash,
  isUnlisted,
  rankOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Artifact,
  Freight,
  Stage,
  defaultArtifactName,
} from '@promotions/backstage-plugin-promotions-common';
import { freightId } from '../../versions/freightId';

/** A report that matches no version. */
interface Sighting {
  revision: string;
  /** What the version fields hold at that revision. */
  version?: string;
  /** See `PendingEvent`. */
  isManifestCommit?: boolean;
}

/** The keys under which steps write an image or its tag. */
const IMAGE_KEY = /(^|[._])(images?|(new|image)?tag)($|[.[])/i;

/**
 * Returns the freight to create for an unknown revision. Undefined if the origin
 * gets its freight from subscriptions or from other callers.
 */
export function freightOfUnknown(
  snapshot: PipelineSnapshot,
  stage: Stage,
  sighting: Sighting,
): { id: string; origin: string; artifacts: Artifact[] } | undefined {
  const { pipeline, freight } = snapshot;
  // In an external stage, a version can appear without passing the earlier ones.
  const [origin, another] = stage.freight
    .filter(it => (it.sources.direct || stage.external) && it.via === undefined)
    .map(it => it.origin)
    .filter(name =>
      pipeline.origins.some(
        it =>
          it.name === name &&
          it.creation === 'Automatic' &&
          it.subscriptions.length === 0,
      ),
    );
  if (
    origin === undefined ||
    another !== undefined ||
    freight.some(
      item =>
        item.origin === origin &&
        !isUnlisted(item) &&
        !item.createdBy.startsWith('sender:'),
    )
  ) {
    return undefined;
  }
  const artifact = findArtifact(snapshot, stage, sighting);
  if (!artifact) {
    return undefined;
  }
  // Ordering new freight requires the origin's complete list.
  requireAllFreight(snapshot);
  const artifacts = [artifact];
  return { id: freightId(origin, artifacts), origin, artifacts };
}

/**
 * Places the first version of an external stage behind those of the earlier stages,
 * if its tag has no order, as with a commit hash. The stages of a new pipeline report
 * in any order, so the time of the report could make production the newest.
 *
 * @returns undefined if the usual order applies
 */
export function placeFirstSighting(
  { pipeline: { stages }, targets, freight: all }: PipelineSnapshot,
  stage: string,
  freight: Freight,
): Freight | undefined {
  const listRunning = (name: string) =>
    all.filter(({ id }) =>
      targets.some(it => it.stage === name && it.freight === id),
    );
  const index = stages.findIndex(({ name }) => name === stage);
  const times = stages
    .slice(0, index)
    .flatMap(({ name }) => listRunning(name))
    .map(it => toMillis(it.madeAt ?? freightMadeAt(it)));
  const isFirst = stages[index]?.external && listRunning(stage).length === 0;
  return isFirst && times.length > 0 && !freight.artifacts.some(rankOf)
    ? { ...freight, madeAt: toInstant(Math.min(...times) - 1) }
    : undefined;
}

/** An image stays an image, so that steps can write it, and a registry can complete it. */
function findArtifact(
  snapshot: PipelineSnapshot,
  stage: Stage,
  sighting: Sighting,
): Artifact | undefined {
  const { repository, tag, digest } = parseReference(sighting.revision);
  if (stage.external && repository && (tag || digest)) {
    const image = {
      kind: 'image' as const,
      repository,
      ...(tag && { tag }),
      ...(digest && { digest }),
    };
    return { ...image, name: defaultArtifactName(image) };
  }
  const version = findVersion(snapshot, stage, sighting);
  return version === undefined
    ? undefined
    : { kind: 'generic', name: snapshot.pipeline.name, version };
}

/** The commit of a stage's manifests is a version only if nothing else can be meant. */
function findVersion(
  { pipeline }: PipelineSnapshot,
  stage: Stage,
  sighting: Sighting,
): string | undefined {
  const { revision, version } = sighting;
  if (stage.external && version !== undefined) {
    return version;
  }
  const isCommit = (commitOf(revision) ?? shortHash(revision)) !== undefined;
  const hasFiles =
    stage.promotion.steps.length > 0 ||
    stage.external?.steps.some(it => variablesIn(it.with).includes('freight'));
  const wouldBecomeTag =
    isFromController(sighting) && pipeline.stages.some(writesImage);
  return (isCommit && hasFiles) || wouldBecomeTag ? undefined : revision;
}

/**
 * Whether it is the commit that a controller has applied, such as Flux's
 * `main@sha1:…`. A CI job reports a plain hash, and may have tagged its image with it.
 */
function isFromController({ revision, isManifestCommit }: Sighting): boolean {
  const commit = commitOf(revision);
  return (
    commit !== undefined &&
    (commit !== revision.toLowerCase() || isManifestCommit === true)
  );
}

function writesImage({ promotion }: Stage): boolean {
  return promotion.steps.some(
    step => step.uses === SET_IMAGE_STEP || hasImageKey(step.with),
  );
}

/** Whether a key that names an image has a value that reads the version. */
function hasImageKey(value: unknown): boolean {
  if (Array.isArray(value)) {
    return value.some(hasImageKey);
  }
  return (
    isRecord(value) &&
    Object.entries(value).some(([key, inner]) =>
      IMAGE_KEY.test(key)
        ? variablesIn(inner).includes('freight')
        : hasImageKey(inner),
    )
  );
}
