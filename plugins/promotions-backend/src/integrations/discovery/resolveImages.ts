import {
  ArtifactInput,
  CreateFreightRequest,
  defaultArtifactName,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fullImageName,
  withoutScheme,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DiscoveredArtifact,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import {
  readAddress,
  TaggedImage,
} from '@promotions/backstage-plugin-promotions-node/internal';
import {
  FreightDraft,
  TagMismatch,
} from '../../engine/commands/freight/createFreight';
import { LookupResults } from '../../engine/commands/freight/missingArtifacts';
import { stagesOf } from '../../outbound';
import { withSourceCommits } from './sourceCommits';
import { DiscoveringPipeline, DiscoveryContext } from './pollSubscription';
import {
  lookUpTag,
  queryRegistry,
  RegistryTools,
  TIMEOUT_MS,
} from './queryRegistry';

type ImageInput = Extract<ArtifactInput, { kind: 'image' }>;

/**
 * Looks up the tags of a request in granted registries, so that its images are
 * those that a subscription would find. A failure is only noted, so that
 * CI does not depend on the registry.
 *
 * @param lookups - supplies the digest of an image that only the concurrent
 * existence lookup finds, such as one that is pushed between the two requests
 */
export async function resolveImages(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin | undefined,
  request: CreateFreightRequest,
  lookups: Promise<LookupResults>,
): Promise<FreightDraft> {
  const { artifacts } = request;
  const notes: string[] = [];
  const mismatches = Promise.all(
    request.artifacts.filter(hasTagAndDigest).map(image =>
      findMismatch(context, snapshot, origin, image).catch(error => {
        // A terminal error means that the registry is not granted.
        if (!isTerminal(error)) {
          notes.push(
            `The digest of ${image.repository}:${image.tag} is not confirmed. ${error.message}`,
          );
        }
        return [];
      }),
    ),
  );
  const resolve = async (image: ImageInput) => {
    const findLookedUp = async () =>
      (await lookups).found.find(
        it =>
          it.kind === 'image' &&
          it.name === (image.name ?? defaultArtifactName(image)),
      );
    try {
      const resolved = await queryRegistry(context, snapshot, tools =>
        resolveImage(context, snapshot, origin, image, tools),
      );
      return resolved ?? (await findLookedUp());
    } catch (error) {
      const lookedUp = await findLookedUp();
      if (!lookedUp) {
        const { message } = error as Error;
        notes.push(
          `${image.repository}:${image.tag} has no digest. ${message}`,
        );
      }
      return lookedUp;
    }
  };
  const found = await Promise.all(
    artifacts.map(it => (isUnresolved(it) ? resolve(it) : undefined)),
  );
  const { sets, unread } = await withSourceCommits(
    [found.flatMap(image => image ?? [])],
    {
      ...context,
      outbound: context.outboundFor(snapshot.entity, {
        for: stagesOf(snapshot),
      }),
      timeoutMs: TIMEOUT_MS,
    },
  );
  const [confirmed] = sets;
  const images = confirmed.filter(({ kind }) => kind === 'image');
  // A commit of the request takes precedence over the image's labels.
  const taken = request.artifacts.flatMap(artifact =>
    artifact.kind === 'commit'
      ? (artifact.name ?? defaultArtifactName(artifact))
      : [],
  );
  return {
    ...request,
    artifacts: [
      ...artifacts.map((item, n) => (found[n] && images.shift()) || item),
      ...confirmed.filter(
        ({ kind, name }) => kind === 'commit' && !taken.includes(name),
      ),
    ],
    confirmed,
    mismatches: (await mismatches).flat(),
    notes: [...notes, ...unread],
  };
}

function isUnresolved(artifact: ArtifactInput): artifact is ImageInput {
  return artifact.kind === 'image' && !!artifact.tag && !artifact.digest;
}

function hasTagAndDigest(
  artifact: ArtifactInput,
): artifact is ImageInput & TaggedImage {
  return artifact.kind === 'image' && !!artifact.tag && !!artifact.digest;
}

/** @throws Error if the registry can neither confirm nor refute the digest */
async function findMismatch(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin | undefined,
  image: ImageInput & TaggedImage,
): Promise<TagMismatch[]> {
  const target = await lookUpTag(context, snapshot, image);
  if (!target) {
    throw new Error('The registry has no such tag.');
  }
  if (target.digest === image.digest || target.listsExpected) {
    return [];
  }
  // If the subscription follows this tag, a later build may have moved it before
  // CI reported this one. Another digest then does not prove a mismatch.
  if (subscriptionOf(origin, image)?.tag === image.tag) {
    throw new Error(`The tag points to ${target.digest}.`);
  }
  return [{ image, actual: target.digest }];
}

/** Returns the configuration with which the origin subscribes to the image. */
export function subscriptionOf(origin: Origin | undefined, image: ImageInput) {
  const nameOf = (text: unknown) => fullImageName(withoutScheme(String(text)));
  return origin?.subscriptions.find(
    ({ uses, config }) =>
      uses === 'image' &&
      nameOf(config.repository) === nameOf(image.repository),
  )?.config as { repository: string; name?: string; tag?: string } | undefined;
}

/** @returns undefined if the registry is not granted, or has no such tag */
async function resolveImage(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin | undefined,
  image: ImageInput,
  tools: RegistryTools,
): Promise<DiscoveredArtifact | undefined> {
  const { entity, entityRef, pipelineId: id } = snapshot;
  const subscription = subscriptionOf(origin, image);
  const isGranted = (repository: string) =>
    tools.outbound.repository(readAddress(repository)?.url ?? '').then(
      () => repository,
      () => undefined,
    );
  const repository =
    subscription?.repository ??
    (await isGranted(image.repository)) ??
    (await isGranted(`http://${withoutScheme(image.repository)}`));
  const source = context.source('image');
  if (!repository || !source) {
    return undefined;
  }
  const find = async (selection: object) => {
    const config = source.schema.safeParse(selection);
    const pipeline = { id, name: snapshot.pipeline.name, entityRef };
    const input = { config: config.data, pipeline, entity, ...tools };
    const result = config.success ? await source.discover(input) : undefined;
    return result?.artifacts.find(it => 'tag' in it && it.tag === image.tag);
  };
  const { tag } = image;
  const selected =
    subscription &&
    (await find(
      subscription.tag ? subscription : { ...subscription, allow: [tag] },
    ));
  const followed = { repository, select: 'digest', tag };
  const found = selected ?? withOnlyDigest(image, await find(followed));
  return (
    found && {
      ...found,
      name: image.name ?? found.name,
      createdAt: image.createdAt ?? found.createdAt,
      order: image.order ?? found.order,
    }
  );
}

/** Without a subscription, the request decides how the image is ordered. */
function withOnlyDigest(
  image: ImageInput,
  found: DiscoveredArtifact | undefined,
): DiscoveredArtifact | undefined {
  return found?.kind === 'image'
    ? { ...image, name: found.name, digest: found.digest }
    : undefined;
}
