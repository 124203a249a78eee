import {
  commitOf,
  findSingleValue,
  imagesIn,
  mainOrigins,
  outsideLikeness,
  parseReference,
  requestFor,
  requireFreight,
  versionsHeld,
  likenessTo,
  wasPromotedTogether,
  CommitReading,
  FieldReading,
  PipelineSnapshot,
  PromotedRevision,
  desiredStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  compareFreight,
  FreightWithStatus,
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';

/** Number of versions whose commits are searched for in a commit of an external stage. */
const MAX_SEARCHED_VERSIONS = 20;

/** The stage and target of a report. */
export interface ReportedPlace {
  stage: Stage;
  target: string;
}

/**
 * What a reported revision resolves to:
 * - `freight`: one freight, plus freight of other origins that the revision
 *   also contains
 * - `ambiguous`: one of several freight
 * - `open`: pending a lookup in the repository
 * - `unknown`: no known freight. `value` is what the version fields hold, and
 *   `version` is set if that is one value that may be shown
 */
export type ResolvedRevision =
  | { kind: 'freight'; freight: FreightWithStatus; also: FreightWithStatus[] }
  | { kind: 'ambiguous'; freight: FreightWithStatus[] }
  | { kind: 'open'; lookup: HistoryLookup }
  | { kind: 'unknown'; value?: string; version?: string };

/**
 * A query for what a reported commit has: the version fields of the stage or,
 * if it has none, the promoted commits that it contains.
 */
export interface HistoryLookup {
  /** Full hash. */
  commit: string;
  /** Newest first. */
  among: Array<{ repository: string; commit: string }>;
  /** The place that reported the commit. */
  place?: { stage: string; target: string };
}

/** Identifies a lookup by all that its result depends on. */
export function lookupKey({ commit, among, place }: HistoryLookup): string {
  return JSON.stringify([
    commit,
    place?.stage,
    place?.target,
    among[0]?.commit,
  ]);
}

/**
 * Resolves a revision by the outside change that it made, then by the revisions
 * that promotions recorded, then by freight artifacts, then by the contents of
 * the commit.
 *
 * @param reading - Optional. Defaults to the snapshot's reading of the commit.
 */
export function resolveRevision(
  snapshot: PipelineSnapshot,
  place: ReportedPlace,
  revision: string,
  reading?: CommitReading,
): ResolvedRevision {
  const changed = changedOutsideAt(snapshot, place, revision);
  if (changed) {
    const { fields, freight: written } = changed;
    return byFields(snapshot, place.stage, { fields, written });
  }
  const published = promotedRevisionsFor(snapshot, place);
  return (
    byPromotion(snapshot, place.stage, published, revision) ??
    byArtifact(snapshot, place.stage, revision) ??
    byContents(snapshot, place, published, revision, reading)
  );
}

/**
 * Returns the desired state that was read at a commit with an outside change. A
 * promotion records such a commit as its own if its pull request was edited.
 */
export function changedOutsideAt(
  snapshot: PipelineSnapshot,
  { stage, target }: ReportedPlace,
  revision: string,
) {
  const commit = commitOf(revision);
  return desiredStatesOf(snapshot, stage.name).find(
    it =>
      commit &&
      it.change &&
      !it.error &&
      (it.target ?? target) === target &&
      [it.commit, it.change.commit].includes(commit),
  );
}

/** Returns the lookup that a report still needs, if any. */
export function lookupFor(
  snapshot: PipelineSnapshot,
  {
    stage: name,
    target,
    revision,
  }: Pick<TargetState, 'stage' | 'target' | 'revision'>,
): HistoryLookup | undefined {
  const stage = snapshot.pipeline.stages.find(it => it.name === name);
  const resolved =
    stage && resolveRevision(snapshot, { stage, target }, revision);
  return resolved?.kind === 'open' ? resolved.lookup : undefined;
}

/**
 * Returns the revisions that promotions recorded for a target, newest first. An
 * external stage has none: that a commit follows one says nothing about its version.
 */
export function promotedRevisionsFor(
  { left = [] }: Pick<PipelineSnapshot, 'left'>,
  {
    stage,
    target,
  }: { stage: Pick<Stage, 'name' | 'external'>; target: string },
): PromotedRevision[] {
  return left.filter(
    item =>
      !stage.external &&
      item.stage === stage.name &&
      (item.target === undefined || item.target === target),
  );
}

function byPromotion(
  snapshot: PipelineSnapshot,
  stage: Stage,
  published: PromotedRevision[],
  revision: string,
): ResolvedRevision | undefined {
  const scores = published.map(item =>
    outsideLikeness(item.revision, revision),
  );
  const best = Math.max(0, ...scores);
  if (best === 0) {
    return undefined;
  }
  const matched = published.filter((_, index) => scores[index] === best);
  // Unless the match is exact, an abbreviated revision can match several different ones.
  const isOne =
    best === 2 || new Set(matched.map(item => item.revision)).size < 2;
  return isOne
    ? withEarlier(snapshot, stage, published, matched[0])
    : { kind: 'ambiguous', freight: distinctFreight(snapshot, matched) };
}

/**
 * Promotions to a stage are sequential, so a later push to a branch contains
 * the earlier ones.
 */
function withEarlier(
  snapshot: PipelineSnapshot,
  stage: Stage,
  published: PromotedRevision[],
  matched: PromotedRevision,
): ResolvedRevision | undefined {
  const [freight, ...earlier] = distinctFreight(
    snapshot,
    published
      .slice(published.indexOf(matched))
      .filter(
        ({ repository, branch }) =>
          repository === matched.repository && branch === matched.branch,
      ),
  );
  if (freight?.id !== matched.freight) {
    return undefined;
  }
  const also = mainOrigins(stage.freight).flatMap(
    origin =>
      (origin !== freight.origin &&
        earlier.find(other => other.origin === origin)) ||
      [],
  );
  return { kind: 'freight', freight, also };
}

/** The distinct freight of the revisions, in order. */
function distinctFreight(
  { freight }: PipelineSnapshot,
  published: PromotedRevision[],
): FreightWithStatus[] {
  const ids = new Set(published.map(item => item.freight));
  return [...ids].flatMap(id => freight.find(item => item.id === id) ?? []);
}

function byArtifact(
  snapshot: PipelineSnapshot,
  stage: Stage,
  revision: string,
): ResolvedRevision | undefined {
  requireFreight(snapshot, { revisions: [revision] });
  const requested = new Set(stage.freight.map(request => request.origin));
  const freight = snapshot.freight.filter(
    item =>
      requested.has(item.origin) &&
      !(stage.external && isOtherBuild(item, revision)),
  );
  const scores = freight.map(likenessTo(revision));
  const best = Math.max(0, ...scores);
  if (best === 0) {
    return undefined;
  }
  const matched = freight.filter((_, index) => scores[index] === best);
  const [one, ...others] = promotedAmong(snapshot, stage, matched) ?? matched;
  return others.length > 0 && !isOneSet(snapshot, stage, [one, ...others])
    ? { kind: 'ambiguous', freight: [one, ...others] }
    : { kind: 'freight', freight: one, also: others };
}

/**
 * Whether the revision is another build of `latest` than the version that a
 * sender's report created. No registry adds a digest to such a version, so a
 * match by tag alone would identify every later build as that version.
 */
function isOtherBuild(freight: FreightWithStatus, revision: string): boolean {
  return (
    freight.createdBy.startsWith('sender:') &&
    imagesIn([freight]).some(
      ({ tag, digest }) =>
        tag === 'latest' && digest !== parseReference(revision).digest,
    )
  );
}

/** An image and its chart often have the same version. */
function isOneSet(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus[],
): boolean {
  const ids = freight.map(({ id }) => id);
  return (
    ids.every(id => isBeingPromoted(snapshot, stage, id)) ||
    wasPromotedTogether(snapshot.current, stage.name, ids)
  );
}

/**
 * Prefers freight that is being promoted to the stage, then its current
 * freight. Undefined if there is neither.
 */
function promotedAmong(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus[],
): FreightWithStatus[] | undefined {
  return [isBeingPromoted, isCurrent]
    .map(is => freight.filter(item => is(snapshot, stage, item.id)))
    .find(found => found.length > 0);
}

function byContents(
  snapshot: PipelineSnapshot,
  { stage, target }: ReportedPlace,
  published: PromotedRevision[],
  revision: string,
  given: CommitReading | undefined,
): ResolvedRevision {
  const commit = commitOf(revision);
  const among = [
    ...published.flatMap(({ revision: own, repository }) => {
      const hash = commitOf(own);
      return hash && repository ? [{ repository, commit: hash }] : [];
    }),
    ...listSourceCommits(snapshot, stage),
  ];
  if (
    !commit ||
    (among.length === 0 && desiredStatesOf(snapshot, stage.name).length === 0)
  ) {
    return { kind: 'unknown' };
  }
  const lookup = { commit, among, place: { stage: stage.name, target } };
  const reading = given ?? snapshot.readings?.[lookupKey(lookup)];
  if (reading && 'fields' in reading) {
    return byFields(snapshot, stage, reading);
  }
  const ancestors = reading?.contains ?? snapshot.histories?.[commit];
  if (!ancestors) {
    return { kind: 'open', lookup };
  }
  const newest = among.find(item => ancestors.includes(item.commit));
  return (
    (newest &&
      (byPromotion(snapshot, stage, published, newest.commit) ??
        byArtifact(snapshot, stage, newest.commit))) ?? { kind: 'unknown' }
  );
}

function byFields(
  snapshot: PipelineSnapshot,
  stage: Stage,
  reading: FieldReading,
): ResolvedRevision {
  const { freight: ids, value } = versionsHeld(snapshot, stage, reading);
  const [freight, ...also] = snapshot.freight.filter(({ id }) =>
    ids.includes(id),
  );
  return freight && value === undefined
    ? { kind: 'freight', freight, also }
    : { kind: 'unknown', value, version: findSingleValue(reading.fields) };
}

/**
 * Lists the commits of freight that may be deployed straight from its own
 * repository, newest first. Another tool can deploy any recent version, but the
 * commit that an image was built from is not what the target applies.
 */
function listSourceCommits(snapshot: PipelineSnapshot, stage: Stage) {
  const candidates = stage.external
    ? snapshot.freight
        .filter(it => requestFor(stage, it) && hasOnlyCommits(it))
        .sort(compareFreight)
        .filter(
          (it, n) =>
            n < MAX_SEARCHED_VERSIONS || isCurrent(snapshot, stage, it.id),
        )
    : snapshot.freight.filter(it => isPromotedTo(snapshot, stage, it.id));
  return candidates.flatMap(({ artifacts }) =>
    artifacts.flatMap(artifact =>
      artifact.kind === 'commit'
        ? [{ repository: artifact.repository, commit: artifact.commit }]
        : [],
    ),
  );
}

export function hasOnlyCommits({ artifacts }: FreightWithStatus): boolean {
  return artifacts.every(({ kind }) => kind === 'commit');
}

/** Whether the freight is current in the stage or being promoted to it. */
export function isPromotedTo(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: string,
): boolean {
  return (
    isCurrent(snapshot, stage, freight) ||
    isBeingPromoted(snapshot, stage, freight)
  );
}

function isCurrent(
  { current }: PipelineSnapshot,
  stage: Stage,
  freight: string,
): boolean {
  return current.some(c => c.stage === stage.name && c.freight === freight);
}

function isBeingPromoted(
  { promotions }: PipelineSnapshot,
  stage: Stage,
  freight: string,
): boolean {
  return promotions.some(
    p =>
      p.stage === stage.name &&
      p.phase === 'Running' &&
      p.freight.includes(freight),
  );
}
