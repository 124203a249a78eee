import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  PendingEvent,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { DeployedSource } from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  isPromotedTo,
  lookupFor,
  lookupKey,
  ReportedPlace,
  resolveRevision,
} from '../../planner/pass/deployments/resolveRevision';
import { queryPipeline } from '../../engine/changePipeline';
import type { LatestReport, SeenRevisions } from '../../database/Store';
import { identifyVersions, namesUnknownVersion } from './externalVersions';
import { findFailedRevision } from './findFailedRevision';
import type { HistorySearch } from './HistorySearch';
import { promotedSources } from './promotedSources';
import {
  checkImages,
  ImageVerdict,
  ListedImages,
  listPipelineImages,
} from './runningImages';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

/** A revision to report, with what the running images say about it. */
type SelectedRevision = Pick<PendingEvent, 'expected' | 'imageMatch'> & {
  revision: string;
};

/** Pending while the commit is being read. Undefined if the images leave the version open. */
type ImageCheck = SelectedRevision | 'pending' | undefined;

interface Place {
  pipelineId: string;
  stage: string;
  target?: string;
}

/** Each match reads a snapshot, which is too slow to repeat for every probe. */
const SOURCES_TTL_MS = 5 * 60_000;
const CURRENT_TTL_MS = 60_000;

/** How long the last sender of a target has to report a new promotion. */
const SENDER_GRACE_MS = 10 * 60_000;

/** Matches the revisions that a controller reports with a stage's promotions. */
export class RevisionMatcher {
  constructor(
    private readonly options: {
      /** See `queryPipeline`. */
      query<T>(
        pipelineId: string,
        query: (snapshot: EngineSnapshot) => T | Promise<T>,
      ): Promise<T | undefined>;
      commits: Pick<HistorySearch, 'read' | 'hasFailed'>;
      now(): Date;
    },
    private readonly cache = new Cache<{ value: unknown; expires: number }>({
      ttlMs: SOURCES_TTL_MS,
    }),
  ) {}

  /** Returns a matcher that reads its snapshots through `query`. */
  using(query: RevisionMatcher['options']['query']): RevisionMatcher {
    return new RevisionMatcher({ ...this.options, query }, this.cache);
  }

  /**
   * The revisions to report as deployed. A running image that contradicts a
   * revision is reported in its place.
   */
  async select(
    place: Required<Place>,
    seen: SeenRevisions,
  ): Promise<SelectedRevision[]> {
    return (await this.match(place, seen)).selected;
  }

  /** Like `select`, but also returns whether a revision waits for git. */
  async match(
    place: Required<Place>,
    seen: SeenRevisions,
  ): Promise<{ selected: SelectedRevision[]; isPending: boolean }> {
    const selected: SelectedRevision[] = [];
    let isPending = false;
    const check = async (revision: string) => {
      const result = await this.#withImages(place, seen, revision);
      isPending ||= result === 'pending';
      return result === 'pending' ? undefined : result;
    };
    const reported = await this.#select(place, seen);
    const revisions = seen.givenImages
      ? await this.#cached([place, seen, 'given'], CURRENT_TTL_MS, () =>
          this.#identify(place, seen, reported),
        )
      : reported;
    if (!revisions) {
      return { selected, isPending: true };
    }
    for (const revision of revisions) {
      const checked =
        seen.phase === 'Succeeded' && seen.images
          ? await this.#cached([place, seen, revision], CURRENT_TTL_MS, () =>
              check(revision),
            )
          : { revision };
      selected.push(...(checked ? [checked] : []));
    }
    return { selected, isPending };
  }

  /**
   * Checks the images of a stage without targets against what it should run.
   *
   * @param version - changes when the stage should run something else
   */
  checkImages(
    place: Place,
    listed: ListedImages,
    version?: string,
  ): Promise<ImageVerdict | null | undefined> {
    return this.#cached([place, listed, version], CURRENT_TTL_MS, () =>
      this.#query(place, null, (snapshot, { stage }) => {
        const observed = { snapshot, place, listed, now: this.options.now() };
        return checkImages(observed, promotedTo(snapshot, stage)) ?? null;
      }),
    );
  }

  /** See `identifyVersions`. Returns undefined while a commit is being read. */
  #identify(
    place: Place,
    { givenImages: images }: SeenRevisions,
    revisions: string[],
  ): Promise<string[] | undefined> {
    return this.#query(place, revisions, async (unread, at) => {
      const { commits, now } = this.options;
      const lookups = revisions.flatMap(
        revision =>
          lookupFor(unread, { ...place, target: at.target, revision }) ?? [],
      );
      const snapshot =
        lookups.length > 0 ? await commits.read(unread, lookups) : unread;
      const isPending = lookups.some(
        it =>
          !snapshot.readings?.[lookupKey(it)] &&
          !commits.hasFailed(place.pipelineId, it),
      );
      const observed = { snapshot, place, listed: { images }, now: now() };
      return isPending ? undefined : identifyVersions(observed, at, revisions);
    });
  }

  #withImages(
    place: Place,
    listed: ListedImages,
    revision: string,
    read?: EngineSnapshot,
  ): Promise<ImageCheck> {
    return this.#query<ImageCheck>(place, { revision }, async (unread, at) => {
      const snapshot = { ...unread, readings: (read ?? unread).readings };
      const observed = { snapshot, place, listed, now: this.options.now() };
      const meaning = resolveRevision(snapshot, at, revision);
      // Another tool can deploy a version before the origin has found it.
      if (at.stage.external && namesUnknownVersion(meaning, revision)) {
        // Without any image, no comparison is needed to know that none confirms it.
        return listed.images?.length === 0
          ? { revision, imageMatch: 'unconfirmed' }
          : { revision };
      }
      const versions =
        meaning.kind === 'freight'
          ? [meaning.freight, ...meaning.also]
          : promotedTo(snapshot, at.stage);
      const verdict = checkImages(observed, versions);
      const isDoubtful =
        versions.length === 0 || verdict?.kind === 'contradicted';
      if (isDoubtful && meaning.kind === 'open') {
        const { commits } = this.options;
        if (!read) {
          const next = await commits.read(snapshot, [meaning.lookup]);
          return this.#withImages(place, listed, revision, next);
        }
        // Once the search has failed, the images alone decide.
        if (!commits.hasFailed(place.pipelineId, meaning.lookup)) {
          return 'pending';
        }
      }
      if (isDoubtful && meaning.kind !== 'freight') {
        // The commit names no version, as when an overlay inherits its tag.
        const images = listPipelineImages(observed, at.stage, versions[0]);
        return { revision: images.length === 1 ? images[0] : revision };
      }
      if (verdict?.kind === 'contradicted') {
        return {
          revision: verdict.image,
          expected: at.stage.external ? undefined : verdict.freight,
          imageMatch: verdict.isOverridden ? 'overridden' : 'confirmed',
        };
      }
      return verdict?.kind === 'undecided'
        ? undefined
        : { revision, imageMatch: verdict?.kind };
    });
  }

  async #select(
    place: Required<Place>,
    seen: SeenRevisions,
  ): Promise<string[]> {
    const { phase, revisions, suspects, sources } = seen;
    if (phase === 'Failed' && suspects?.length) {
      const failed = await this.options.query(place.pipelineId, snapshot =>
        findFailedRevision(snapshot, place, suspects, this.options.now()),
      );
      return failed ? [failed] : [];
    }
    if (!sources?.length) {
      return seen.aliases ? this.#withAliases(place, seen) : revisions;
    }
    const selected = await this.#cached(
      [place, seen],
      SOURCES_TTL_MS,
      async () => {
        const found = await this.#query(place, [], (snapshot, at) =>
          promotedSources(snapshot, at, seen),
        );
        return found.length > 0 ? found : undefined;
      },
    );
    return selected ?? [];
  }

  /**
   * Whether the sources deploy what the stage should run. A later commit counts
   * if it has the same version.
   *
   * @param version - changes when the stage should run something else
   * @returns undefined while the history is being searched
   */
  isCurrent(
    place: Place,
    sources: DeployedSource[],
    version: unknown,
  ): Promise<boolean | undefined> {
    return this.#cached([place, sources, version], CURRENT_TTL_MS, () =>
      this.#query<boolean | undefined>(place, false, async (snapshot, at) => {
        const revisions = sources.map(({ revision }) => revision);
        for (const item of promotedSources(snapshot, at, {
          sources,
          revisions,
        })) {
          let meaning = resolveRevision(snapshot, at, item);
          // Wait briefly for git. Otherwise, the result would be undefined after
          // every new commit to the branch, which would interrupt the health status.
          if (meaning.kind === 'open') {
            const read = await this.options.commits.read(snapshot, [
              meaning.lookup,
            ]);
            meaning = resolveRevision(read, at, item);
          }
          if (meaning.kind === 'open') {
            return undefined;
          }
          const id =
            meaning.kind === 'freight' ? meaning.freight.id : undefined;
          if (
            !snapshot.current.some(
              ({ stage, freight }) => stage === place.stage && freight === id,
            )
          ) {
            return false;
          }
        }
        return sources.length > 0;
      }),
    );
  }

  /** Whether the target's last sender has stayed silent about the latest promotion. */
  async isOverdue(place: Place, last: LatestReport): Promise<boolean> {
    const isOverdue = await this.#cached(
      [place, last],
      SOURCES_TTL_MS,
      async () => {
        const current = await this.options.query(
          place.pipelineId,
          it => it.current,
        );
        const promotedAt = Math.max(
          ...(current ?? [])
            .filter(({ stage }) => stage === place.stage)
            .map(({ since }) => Date.parse(since)),
        );
        const sources = [{ revision: last.revision }];
        return (
          Date.parse(last.receivedAt) < promotedAt &&
          this.options.now().getTime() - promotedAt >= SENDER_GRACE_MS &&
          // A report can arrive while the promotion is still running.
          (await this.isCurrent(place, sources, promotedAt)) === false
        );
      },
    );
    return isOverdue ?? false;
  }

  async #withAliases(place: Place, { revisions, aliases }: SeenRevisions) {
    const selected = await this.#cached(
      [place, revisions, aliases],
      CURRENT_TTL_MS,
      () =>
        this.#query(place, revisions, (snapshot, at) => {
          const isKnown = (revision: string) => {
            const meaning = resolveRevision(snapshot, at, revision);
            return meaning.kind !== 'unknown' || meaning.value !== undefined;
          };
          return revisions.map(revision => {
            const alias = aliases?.[revision] ?? revision;
            return (
              [revision, alias, aliases?.[alias] ?? alias].find(isKnown) ??
              revision
            );
          });
        }),
    );
    return selected ?? revisions;
  }

  /** Returns `fallback` if the pipeline has no such stage. */
  async #query<T>(
    { pipelineId, stage: name, target = '' }: Place,
    fallback: T,
    query: (snapshot: EngineSnapshot, at: ReportedPlace) => T | Promise<T>,
  ): Promise<T> {
    let result = fallback;
    await this.options.query(pipelineId, async snapshot => {
      const stage = snapshot.pipeline.stages.find(item => item.name === name);
      result = stage ? await query(snapshot, { stage, target }) : fallback;
    });
    return result;
  }

  /** Does not cache `undefined`. */
  async #cached<T>(
    input: unknown,
    ttlMs: number,
    compute: () => Promise<T | undefined>,
  ): Promise<T | undefined> {
    const key = JSON.stringify(input);
    const now = this.options.now().getTime();
    const cached = this.cache.get(key);
    if (cached && cached.expires > now) {
      return cached.value as T;
    }
    const value = await compute();
    this.cache.delete(key);
    if (value !== undefined) {
      this.cache.set(key, { value, expires: now + ttlMs });
    }
    return value;
  }
}

function promotedTo(snapshot: PipelineSnapshot, stage: Stage) {
  return snapshot.freight.filter(({ id }) => isPromotedTo(snapshot, stage, id));
}

export function createRevisionMatcher(
  access: PipelineAccess,
  commits: HistorySearch,
): RevisionMatcher {
  return new RevisionMatcher({
    query: (id, query) =>
      queryPipeline(access, id, query, { withPublished: true }),
    commits,
    now: access.now,
  });
}
