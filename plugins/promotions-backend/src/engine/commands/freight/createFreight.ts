import { ConflictError, InputError } from '@backstage/errors';
import {
  Artifact,
  CreateFreightRequest,
  defaultArtifactName,
  Freight,
  UpdateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  displayVersion,
  ENGINE_ACTOR,
  freeAlias,
  freightMadeAt,
  fullImageName,
  hasGeneratedAlias,
  imagesIn,
  isUnlisted,
  nextFreightColor,
  PipelineSnapshot,
  originKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TaggedImage } from '@promotions/backstage-plugin-promotions-node/internal';
import { changeFreight } from '../../../planner/pass/state/freight';
import { findQualifiers } from '../../../planner/versions/qualifiers';
import { followOrigins } from '../../../planner/pass/state/origins';
import { newFreightEntry } from '../../../planner/versions/created';
import { freightId } from '../../../planner/versions/freightId';
import { moveFreight } from '../../../planner/pass/state/stays';
import { originOrder, withMadeAt } from '../../../planner/versions/placement';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changePipeline, readSnapshot } from '../../changePipeline';
import { Actor } from '../../callers';
import { withoutStatus } from '../../lookup';
import { withdrawalOf } from '../../withdrawal';
import { hasUnorderedCommit, readAncestry } from './ancestry';
import { assertComplete } from './assertComplete';
import { completeFreight } from './completeFreight';
import {
  LookupResults,
  withLookups,
  withMissingAllowed,
} from './missingArtifacts';
import { findSameVersion, isDiscovered, missingIn } from './sameVersion';
import { withFreightUpdate } from './updateFreight';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/** An image whose tag points to another digest in the registry. */
export interface TagMismatch {
  image: TaggedImage;
  actual: string;
}

export interface FreightDraft extends CreateFreightRequest {
  /** The artifacts that were read from a registry. */
  confirmed?: Artifact[];
  mismatches?: TagMismatch[];
  lookups?: LookupResults;
  /** Set if a caller names the artifacts, and a new version must have all of the origin's. */
  isRequested?: boolean;
  /** Messages for the timeline, if the freight is new. */
  notes?: string[];
  /** See `withMadeAt`. */
  ancestry?: ReadonlyMap<string, number>;
}

const ANCESTOR_NOTE =
  'Its commit is an ancestor of that of an earlier build, so it counts as older, and no policy goes back to it.';

export interface CreateFreightResult {
  freight: Freight;
  created: boolean;
}

/**
 * Creates freight, or returns the existing freight of the same version.
 *
 * @throws InputError for an unknown origin, an artifact without a name, or a
 * digest that is not that of its tag
 * @throws ConflictError if the alias is taken, or the pipeline is generated
 */
export async function createFreight(
  access: PipelineAccess,
  pipelineId: string,
  request: FreightDraft,
  actor: Actor,
): Promise<CreateFreightResult> {
  const [creation] = await createAllFreight(
    access,
    pipelineId,
    [request],
    actor,
  );
  return creation;
}

/**
 * Like {@link createFreight}, for several in one write, so that policies see
 * all of them and pick the newest.
 *
 * @param requests - oldest first
 * @param prepare - a change to make in the same write, before the creation
 */
export async function createAllFreight(
  access: PipelineAccess,
  pipelineId: string,
  requests: FreightDraft[],
  actor: Pick<Actor, 'ref'>,
  prepare?: (snapshot: EngineSnapshot, at: string) => EngineSnapshot,
): Promise<CreateFreightResult[]> {
  const drafts = await withAncestry(access, pipelineId, requests, actor.ref);
  return changePipeline(
    access,
    pipelineId,
    async (snapshot, now) => {
      const at = now.toISOString();
      const result: CreateFreightResult[] = [];
      let next = prepare?.(snapshot, at) ?? snapshot;
      for (const [index, request] of drafts.entries()) {
        next = withRenamedOrigin(next, request, at);
        // One millisecond apart, to preserve their order.
        const createdAtMs = now.getTime() - (requests.length - 1 - index);
        const creation = await findOrBuildFreight(access, next, request, {
          createdAt: new Date(createdAtMs).toISOString(),
          createdBy: actor.ref,
        });
        const { created, isCompleted } = creation;
        // A source keeps listing a retracted version, so only a caller restores it.
        const found = isDiscovered({ createdBy: actor.ref })
          ? creation.freight
          : await withoutRetraction(access, next, creation.freight, at);
        const isRestored = found !== creation.freight;
        const isNowListed =
          isUnlisted(found) &&
          missingIn(found, nameArtifacts(request.artifacts)).length === 0;
        const freight = isNowListed
          ? { ...found, createdBy: actor.ref }
          : found;
        if (created) {
          next = appendTimeline(
            withNewFreight(next, freight),
            ...describeCreation(freight, request, at),
          );
        } else if (isRestored) {
          next = appendTimeline(changeFreight(next, freight.id, freight), {
            at,
            kind: 'freight.restored',
            actor: actor.ref,
            freight: freight.id,
            message: `${displayVersion(
              freight,
            )} was created again, and is no longer retracted.`,
          });
        } else if (isCompleted || isNowListed) {
          next = completeFreight(next, freight.id, freight);
        }
        const update = created
          ? undefined
          : await missingDetails(access, next, found, request);
        const updated =
          update &&
          withFreightUpdate(next, freight, update, { at, actor: actor.ref });
        next = withMissing(updated?.next ?? next, freight.id, request, {
          at,
          actor: actor.ref,
        });
        const stored = next.freight.find(({ id }) => id === freight.id);
        result.push({
          freight: stored ? withoutStatus(stored) : freight,
          created,
        });
      }
      return { next, result };
    },
    // Freight of any age can be a duplicate, outrank the new freight, or be
    // withdrawn by `prepare`.
    { partial: false },
  );
}

/** Reads git before the write, which may be repeated. */
async function withAncestry(
  access: PipelineAccess,
  pipelineId: string,
  requests: FreightDraft[],
  createdBy: string,
): Promise<FreightDraft[]> {
  if (!requests.some(it => hasUnorderedCommit(it.artifacts))) {
    return requests;
  }
  const snapshot = await readSnapshot(access, pipelineId);
  const all = requests.map(it => nameArtifacts(it.artifacts));
  const drafts: FreightDraft[] = [];
  for (const [n, request] of requests.entries()) {
    const origin = findOrigin(snapshot, request.origin);
    const draft = { origin, artifacts: all[n], createdBy };
    const ancestry = await readAncestry(
      access,
      snapshot,
      draft,
      all.slice(0, n),
    );
    const notes = [...ancestry.values()].includes(-1) ? [ANCESTOR_NOTE] : [];
    drafts.push({
      ...request,
      ancestry,
      notes: [...(request.notes ?? []), ...notes],
    });
  }
  return drafts;
}

/**
 * Creates freight that its origin has found later than newer freight.
 *
 * @param findTime - returns the time that orders it, unless its version does
 */
export function createEarlierFreight(
  access: PipelineAccess,
  pipelineId: string,
  draft: FreightDraft & { origin: string },
  findTime: (freight: readonly Freight[], now: Date) => string,
): Promise<void> {
  return changePipeline(
    access,
    pipelineId,
    async (snapshot, now) => {
      const { freight, created } = await findOrBackdateFreight(
        access,
        snapshot,
        draft,
        {
          createdAt: findTime(snapshot.freight, now),
          createdBy: `origin:${draft.origin}`,
        },
        now,
      );
      const next = created
        ? appendTimeline(
            withNewFreight(snapshot, freight),
            ...describeCreation(freight, draft, now.toISOString()),
          )
        : snapshot;
      return { next, result: undefined };
    },
    { partial: false },
  );
}

/** Returns the timeline entries for new freight. */
function describeCreation(
  freight: Freight,
  { notes = [] }: FreightDraft,
  at: string,
) {
  return [
    newFreightEntry(freight),
    ...notes.map(message => ({
      at,
      kind: 'origin.noted' as const,
      actor: `origin:${declaredOrigin(freight)}`,
      freight: freight.id,
      message,
    })),
  ];
}

/** Records what the request says about missing artifacts. */
function withMissing(
  snapshot: EngineSnapshot,
  id: string,
  { lookups, allowMissing }: FreightDraft,
  change: { at: string; actor: string },
): EngineSnapshot {
  const next = lookups
    ? withLookups(snapshot, id, lookups, change.at)
    : snapshot;
  return allowMissing ? withMissingAllowed(next, id, change) : next;
}

/** Gives retracted freight its place in the order again. */
async function withoutRetraction(
  access: PipelineAccess,
  snapshot: PipelineSnapshot,
  freight: Freight,
  at: string,
): Promise<Freight> {
  if (!freight.withdrawn?.retractedBy) {
    return freight;
  }
  const tracked = await trackedArtifacts(
    access,
    snapshot,
    declaredOrigin(freight),
  );
  const withdrawn = withdrawalOf(freight.artifacts, tracked, at);
  return withMadeAt(
    { ...freight, withdrawn, madeAt: undefined },
    snapshot.freight,
    originOrder(
      snapshot.pipeline.origins.find(it => it.name === freight.origin),
    ),
  );
}

/**
 * An origin was renamed if its first version is one that a removed origin has.
 * If several origins are new, the removed one may have been split among them.
 */
function withRenamedOrigin(
  snapshot: EngineSnapshot,
  request: FreightDraft,
  at: string,
): EngineSnapshot {
  const { pipeline, freight } = snapshot;
  const to = findOrigin(snapshot, request.origin);
  const empty = pipeline.origins.filter(
    ({ name, alternativeTo }) =>
      !alternativeTo && !freight.some(it => declaredOrigin(it) === name),
  );
  if (empty.length !== 1 || empty[0].name !== to) {
    return snapshot;
  }
  const same = findSameVersion(
    freight.filter(
      it => !pipeline.origins.some(({ name }) => name === it.origin),
    ),
    nameArtifacts(request.artifacts),
    { confirmed: request.confirmed ?? [], createdBy: `origin:${to}` },
  );
  return same
    ? followOrigins(snapshot, at, { from: same.origin, to })
    : snapshot;
}

/**
 * Adds freight that git names, and that no origin has listed.
 *
 * @param writtenAt - orders it, unless its version does. Defaults to before all other freight.
 */
export async function withUnlistedFreight(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  draft: FreightDraft,
  now: Date,
  writtenAt?: string,
): Promise<{ id: string; snapshot: EngineSnapshot }> {
  const [oldest] = snapshot.freight
    .map(it => it.madeAt ?? freightMadeAt(it))
    .sort();
  const createdAt = writtenAt ?? new Date(Date.parse(oldest) - 1).toISOString();
  const creation = { createdAt, createdBy: ENGINE_ACTOR };
  const { freight, created } = await findOrBackdateFreight(
    access,
    snapshot,
    draft,
    creation,
    now,
  );
  return {
    id: freight.id,
    snapshot: created ? withNewFreight(snapshot, freight) : snapshot,
  };
}

/** Builds freight that is created now, and ordered as if created at `creation.createdAt`. */
async function findOrBackdateFreight(
  access: PipelineAccess,
  snapshot: PipelineSnapshot,
  draft: FreightDraft,
  creation: Pick<Freight, 'createdAt' | 'createdBy'>,
  now: Date,
): Promise<CreateFreightResult> {
  const found = await findOrBuildFreight(access, snapshot, draft, creation);
  const { madeAt = creation.createdAt } = found.freight;
  const freight = { ...found.freight, madeAt, createdAt: now.toISOString() };
  return found.created ? { freight, created: true } : found;
}

/** Adds freight, and qualifies the names of the freight that shares its version. */
function withNewFreight(snapshot: EngineSnapshot, created: Freight) {
  const qualifiers = findQualifiers(created, snapshot.freight);
  const freight = snapshot.freight.map(it =>
    qualifiers.has(it.id) ? { ...it, qualifier: qualifiers.get(it.id) } : it,
  );
  return moveFreight({ ...snapshot, freight }, { created: [created] });
}

/** Returns the existing freight of a request's version, or else builds it without storing it. */
export async function findOrBuildFreight(
  access: PipelineAccess,
  snapshot: PipelineSnapshot,
  request: FreightDraft,
  creation: Pick<Freight, 'createdAt' | 'createdBy'>,
): Promise<CreateFreightResult & { isCompleted?: boolean }> {
  const { pipelineId, pipeline } = snapshot;
  // A generated pipeline gets its versions from deployment reports. Reports create
  // no more versions once a caller has created one; see `freightOfUnknown`.
  if (pipeline.generated) {
    throw new ConflictError(
      'Cannot create a version: this pipeline is generated from annotations, and only shows what is deployed. Add a pipeline document first.',
    );
  }
  const origin = findOrigin(snapshot, request.origin);
  const artifacts = nameArtifacts(request.artifacts);
  const id = freightId(origin, artifacts);
  const existing =
    snapshot.freight.find(f => f.id === id) ??
    (await access.store.getFreight(pipelineId, id));
  if (existing) {
    return { freight: withoutStatus(existing), created: false };
  }
  const own = snapshot.freight.filter(item => declaredOrigin(item) === origin);
  const same = findSameVersion(own, artifacts, {
    ...creation,
    confirmed: request.confirmed ?? [],
  });
  if (same) {
    const isCompleted = !own.includes(same);
    return { freight: withoutStatus(same), created: false, isCompleted };
  }
  if (request.isRequested) {
    assertComplete(
      pipeline.origins.find(it => it.name === origin)!,
      artifacts,
    );
  }
  request.mismatches?.forEach(it => assertKnownImage(snapshot, it));
  if (request.alias) {
    await assertAliasIsFree(access, pipelineId, request.alias);
  }
  const key = originKey(snapshot.pipeline, origin);
  // Discovered freight is never withdrawn, because it has only artifacts that the source offers
  // now. The tracked artifacts would be outdated, because discovery saves them afterwards.
  const tracked =
    creation.createdBy === `origin:${origin}`
      ? []
      : await trackedArtifacts(access, snapshot, origin);
  const withdrawn = withdrawalOf(artifacts, tracked, creation.createdAt);
  const freight = withMadeAt(
    {
      id,
      ...key,
      alias: request.alias ?? (await aliasFor(access, snapshot, id)),
      artifacts,
      metadata: request.metadata ?? {},
      labels: request.labels ?? {},
      colorIndex: nextFreightColor(snapshot),
      ...creation,
      ...(withdrawn && { withdrawn }),
    },
    snapshot.freight,
    originOrder(
      snapshot.pipeline.origins.find(({ name }) => name === key.origin),
    ),
    request.ancestry,
  );
  const qualifier = findQualifiers(freight, snapshot.freight).get(id);
  return {
    freight: { ...freight, ...(qualifier && { qualifier }) },
    created: true,
  };
}

/**
 * Returns what a request adds to freight that was discovered or is a baseline.
 * Nothing that a caller has set is replaced.
 */
async function missingDetails(
  { store }: PipelineAccess,
  { pipelineId, freight: active }: PipelineSnapshot,
  freight: Freight,
  { alias, metadata = {}, labels = {} }: FreightDraft,
): Promise<UpdateFreightRequest | undefined> {
  const isFound = isDiscovered(freight) || isUnlisted(freight);
  if (!isFound || !active.some(({ id }) => id === freight.id)) {
    return undefined;
  }
  const isFirst = (requested: object, stored: object) =>
    Object.keys(requested).length > 0 && Object.keys(stored).length === 0;
  const canRename =
    alias !== undefined &&
    hasGeneratedAlias(freight) &&
    !(await store.getFreight(pipelineId, alias));
  const update = {
    ...(canRename && { alias }),
    ...(isFirst(metadata, freight.metadata) && { metadata }),
    ...(isFirst(labels, freight.labels) && { labels }),
  };
  return Object.keys(update).length > 0 ? update : undefined;
}

async function trackedArtifacts(
  { store }: PipelineAccess,
  { pipelineId, pipeline }: PipelineSnapshot,
  origin: string,
) {
  const count =
    pipeline.origins.find(({ name }) => name === origin)?.subscriptions
      .length ?? 0;
  const states = count > 0 ? await store.readSubscriptions(pipelineId) : [];
  return states
    .filter(state => state.origin === origin && state.index < count)
    .flatMap(({ tracked = [] }) => tracked);
}

/**
 * Refuses an image whose tag points to another digest, unless a version of the pipeline
 * already has that tag and digest. In that case, the tag has been moved since.
 */
function assertKnownImage(
  { freight }: PipelineSnapshot,
  { image: { repository, tag, digest }, actual }: TagMismatch,
): void {
  const isKnown = imagesIn(freight).some(
    it =>
      it.tag === tag &&
      it.digest === digest &&
      fullImageName(it.repository) === fullImageName(repository),
  );
  if (!isKnown) {
    throw new InputError(
      `artifacts: ${repository}:${tag} points to ${actual}, not to ${digest}. Correct the tag or the digest, or omit one of them.`,
    );
  }
}

/** @throws InputError */
export function findOrigin(snapshot: PipelineSnapshot, name?: string): string {
  const { origins } = snapshot.pipeline;
  if (name === undefined && origins.length === 1) {
    return origins[0].name;
  }
  const names = origins.map(origin => origin.name).join(', ');
  if (name === undefined) {
    throw new InputError(
      `origin: required, because the pipeline has several origins. Use one of ${names}.`,
    );
  }
  if (!origins.some(origin => origin.name === name)) {
    throw new InputError(
      `origin: unknown origin ${name}. Available origins: ${names}.`,
    );
  }
  return name;
}

/** @throws InputError if two artifacts of one kind have the same name */
export function nameArtifacts(
  artifacts: CreateFreightRequest['artifacts'],
): Artifact[] {
  const seen = new Set<string>();
  return artifacts.map((artifact, index) => {
    const name = artifact.name ?? defaultArtifactName(artifact);
    const key = `${artifact.kind}/${name}`;
    if (!name || seen.has(key)) {
      throw new InputError(
        `artifacts[${index}].name: ${
          name
            ? `two ${artifact.kind} artifacts are named ${name}. Rename one of them.`
            : 'the artifact needs a name.'
        }`,
      );
    }
    seen.add(key);
    return { ...artifact, name } as Artifact;
  });
}

/**
 * Generates an alias that is unused in the pipeline, including by freight that
 * is too old for the snapshot.
 */
async function aliasFor(
  { store }: PipelineAccess,
  { freight, pipelineId }: PipelineSnapshot,
  id: string,
): Promise<string> {
  const taken = new Set(freight.map(({ alias }) => alias));
  for (;;) {
    const alias = freeAlias(id, taken);
    if ((await store.takenFreightNames(pipelineId, [alias])).length === 0) {
      return alias;
    }
    taken.add(alias);
  }
}

async function assertAliasIsFree(
  access: PipelineAccess,
  pipelineId: string,
  alias: string,
) {
  if (await access.store.getFreight(pipelineId, alias)) {
    throw new ConflictError(
      `alias: ${alias} is already used by another version in the pipeline.`,
    );
  }
}
