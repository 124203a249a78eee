import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  desiredStatesOf,
  FieldReading,
  repositoryKey,
  requireFreight,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import {
  gitHostName,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { findDesiredState } from '../../planner/pass/state/desiredStates';
import {
  RECENT_PROMOTIONS,
  WritingStep,
} from '../../database/promotions/versionFields';
import { queryPipeline } from '../../engine/changePipeline';
import { messageOf } from '../../lib/messageOf';
import { recordBaselines } from './baseline/recordBaselines';
import { findLostClaim } from './claims';
import { destinationsOf } from './destinations';
import { hasValue, pathsOf } from './fieldValues';
import { Observation, observePlace } from './observePlace';
import { PlaceReader } from './PlaceReader';
import {
  Records,
  Source,
  StageReader,
  StageReaderOptions,
} from './StageReader';
import {
  areStored,
  isInScope,
  isNews,
  Scope,
  storeObservations,
} from './storeObservations';
import { writesTo } from './writes';
import { withReplaced } from './recordWrite';
import { EngineSnapshot } from '../../engine/administration/rules';

/** Number of times that an observation is repeated after a concurrent write. */
const MAX_ATTEMPTS = 4;

export type CommitFields = FieldReading & { freight: string[] };

/** Reads from git what the version fields of stages hold. */
export class DesiredStateObserver {
  readonly reader: StageReader;
  readonly #runnerOf = (uses: string) =>
    this.options.access.registry.steps.get(uses);

  constructor(private readonly options: StageReaderOptions) {
    this.reader = new StageReader(options);
  }

  stop(): void {
    this.reader.stop();
  }

  /**
   * Reads and stores the desired states of a pipeline. A repository that cannot
   * be read makes them unknown.
   *
   * @param options - `scopes` defaults to all stages. Without `fresh`, recent branch
   * heads and shared reads are enough as long as they show no outside change. `abandoned` is a promotion
   * that is about to end without having changed its stage, and `finished` one
   * whose steps have all ended.
   * @returns false if concurrent changes prevented it
   */
  async observe(
    pipelineId: string,
    options: {
      scopes?: Scope[];
      fresh?: boolean;
      abandoned?: string;
      finished?: string;
    } = {},
  ): Promise<boolean> {
    const { access } = this.options;
    const { scopes, abandoned, finished } = options;
    let { fresh = true } = options;
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++, fresh = true) {
      // Read the records before the branch head, so that the head contains
      // every write that the records show as complete.
      const records = await this.reader.records(pipelineId);
      if (!records) {
        return true;
      }
      const found = await this.#observeAll(
        abandoned ? withoutPromotion(records, abandoned) : records,
        scopes,
        { fresh, isShared: !fresh, finished },
      );
      this.reader.signal.throwIfAborted();
      // A push that started meanwhile would look like an outside change.
      const isReliable =
        !found.some(it => isNews(records.snapshot, it)) ||
        (fresh && (await this.reader.areUnchanged(records)));
      if (
        isReliable &&
        (await storeObservations(access, records.snapshot, scopes, found))
      ) {
        await this.#recordBaselines(records);
        return true;
      }
    }
    return false;
  }

  /**
   * Checks that the stored states are what the heads hold, from files that all
   * pipelines share. It searches no history, so it stores no state.
   */
  async recheck(pipelineId: string): Promise<boolean> {
    const records = await this.reader.records(pipelineId);
    if (!records) {
      return true;
    }
    const found = await this.#observeAll(records, undefined, {
      fresh: false,
      isShared: true,
      skipsHistory: true,
    });
    const atStoredCommit = ({ state }: Observation) => {
      const { commit, searchedCommit } =
        findDesiredState(records.snapshot, state) ?? {};
      return { ...state, commit, searchedCommit };
    };
    await this.#recordBaselines(records);
    return areStored(records.snapshot, undefined, found.map(atStoredCommit));
  }

  /**
   * Reads the version fields of a target at a commit.
   *
   * @returns undefined if it has none that can be read there
   * @throws a transient error
   */
  async readCommit(
    pipelineId: string,
    place: Scope,
    commit: string,
  ): Promise<CommitFields | undefined> {
    return (await this.readCommits(pipelineId, place, [commit])).get(commit);
  }

  /**
   * Like `readCommit`, for several commits. One that the repository lacks has
   * an entry without a value.
   *
   * @param snapshot - Optional. Saves reading the pipeline.
   */
  async readCommits(
    pipelineId: string,
    { stage: name, target }: Scope,
    commits: string[],
    snapshot?: EngineSnapshot,
  ): Promise<Map<string, CommitFields | undefined>> {
    const found = new Map<string, CommitFields | undefined>();
    const records = await this.reader.records(pipelineId, {
      stage: name,
      snapshot,
    });
    const [[stage, steps] = []] = records?.steps ?? [];
    if (!records || !stage || !steps) {
      return found;
    }
    const stored = desiredStatesOf(records.snapshot, name);
    // A repository that could never be read, say for its size, must not block reports.
    if (stored.some(it => it.error !== undefined && !it.searchedCommit)) {
      return found;
    }
    for (const destination of destinationsOf(
      this.#runnerOf,
      records.snapshot,
      stage,
      steps,
    ).filter(it => (it.target ?? target) === target)) {
      const unread = commits.filter(commit => !found.get(commit));
      if (unread.length === 0) {
        break;
      }
      const source = { ...records, stage, destination, fresh: false };
      const readings = await this.reader
        .read({ ...source, isShared: true }, reader => readEach(reader, unread))
        .catch(undefinedIfTerminal);
      readings?.forEach((reading, commit) => found.set(commit, reading));
      // The report may be the first sign of an outside change.
      if (
        ![...(readings?.values() ?? [])].every(
          it => !it || isKnownReading(records.snapshot, name, it),
        )
      ) {
        await this.observe(pipelineId, {
          scopes: [{ stage: name, target: destination.target }],
        });
      }
    }
    return found;
  }

  /** Returns the recent freight of a pipeline, and all that the values name. */
  async freightFor(pipelineId: string, values: string[]): Promise<Freight[]> {
    // Also look up each value without its suffix, because a tag such as
    // `1.2.0-arm64` is derived from the version `1.2.0`.
    const revisions = values.flatMap(it => [it, it.replace(/-[^:/]*$/, '')]);
    const read = (snapshot: EngineSnapshot) => {
      requireFreight(snapshot, { revisions });
      return snapshot.freight;
    };
    return (await queryPipeline(this.options.access, pipelineId, read)) ?? [];
  }

  /** Records the baselines of stages whose first promotion has landed. */
  async recordBaselines(pipelineId: string): Promise<void> {
    const records = await this.reader.records(pipelineId);
    await (records && this.#recordBaselines(records));
  }

  async #recordBaselines(records: Records): Promise<void> {
    for (const [stage, steps] of records.steps) {
      const history = { snapshot: records.snapshot, stage, steps };
      await recordBaselines(this.options, history, async (write, step) => {
        const { fields, repository, branch } = step.record!;
        if (fields.every(it => it.replaced !== undefined)) {
          return fields;
        }
        const destination = { repository, branch, declared: [] };
        const source = { ...records, stage, destination, fresh: false };
        // After a failure, the next observation tries again.
        const files = await this.reader
          .read(source, async ({ git }) =>
            git
              .read([`${write.commit}^`], pathsOf(fields))
              .catch(() => undefined),
          )
          .catch(() => undefined);
        return files ? withReplaced(files[0], fields) : [];
      });
    }
  }

  async #observeAll(
    records: Records,
    scopes: Scope[] | undefined,
    {
      fresh,
      ...options
    }: Pick<Source, 'fresh' | 'isShared' | 'skipsHistory' | 'finished'>,
  ): Promise<Observation[]> {
    const found: Array<Observation | undefined> = [];
    const listed = new Set<string>();
    for (const [stage, steps] of records.steps) {
      for (const destination of destinationsOf(
        this.#runnerOf,
        records.snapshot,
        stage,
        steps,
      )) {
        if (
          isInScope(scopes, { stage: stage.name, target: destination.target })
        ) {
          // Stages of one environment have the same credentials, and share a request.
          const key = `${stage.environment} ${destination.repository}`;
          const source = {
            ...records,
            stage,
            destination,
            fresh: fresh && !listed.has(key),
            ...options,
          };
          listed.add(key);
          found.push(await this.#observe(source));
        }
      }
    }
    return found.filter(it => it !== undefined);
  }

  /** Returns undefined if no version field is known. */
  async #observe(source: Source): Promise<Observation | undefined> {
    const { snapshot, steps, stage, destination } = source;
    const unknown = (error: string) => unknownState(source, error);
    const observe = async (reader: PlaceReader, head: string) => {
      const { place } = reader.known;
      const stored = findDesiredState(snapshot, place);
      const ids = new Set(steps.get(stage)?.map(it => it.promotionId));
      const observation = await observePlace({
        reader,
        head,
        stored:
          stored && source.skipsHistory
            ? { ...stored, searchedCommit: head }
            : stored,
        finished: source.finished,
        // An outage of the forge's API must not hide the change itself.
        findClaim: commit =>
          findLostClaim(this.options.access.store, reader.git, commit).catch(
            () => undefined,
          ),
        others: otherWrites(source, place),
        isComplete:
          ids.size < RECENT_PROMOTIONS ||
          ids.has(stored?.searchedPromotion ?? ''),
      });
      const [path] = pathsOf(reader.fields);
      return {
        observation:
          observation ??
          (path === undefined
            ? undefined
            : unknown(`Branch ${place.branch} has no file ${path}.`)),
      };
    };
    try {
      const result = await this.reader.read(source, (reader, head) =>
        // Return a terminal error as a result. If it were thrown, the repository
        // cache would assume that its copy is corrupt, and discard it.
        observe(reader, head).catch(error => {
          if (!isTerminal(error)) {
            throw error;
          }
          return { observation: unknown(messageOf(error)) };
        }),
      );
      const { declared } = destination;
      const wasKnown = desiredStatesOf(snapshot, stage.name).length > 0;
      return result || (declared.length === 0 && !wasKnown)
        ? result?.observation
        : unknown(await this.reader.describeMissingBranch(source));
    } catch (error) {
      const downAt = hostFailureOf(error) && this.options.access.now();
      return unknownState(source, messageOf(error), downAt);
    }
  }
}

/**
 * Whether the stage's records already explain the fields at a commit. For example,
 * 1.5.0 is pushed and awaits its sync, and another service commits on top of it.
 * The stored state still has 1.4.0, because a promotion stores its own when it ends.
 */
function isKnownReading(
  snapshot: EngineSnapshot,
  stage: string,
  { freight, fields, written }: CommitFields,
): boolean {
  const stored = desiredStatesOf(snapshot, stage);
  const isStored = stored.some(
    it =>
      (freight.length > 0 && isDeepStrictEqual(it.freight, freight)) ||
      // A stored value can name a version that was created later.
      (it.value !== undefined &&
        fields.every(field => hasValue(it.fields, field))),
  );
  const isBeingPromoted =
    !stored.some(it => it.change) &&
    isDeepStrictEqual(written, freight) &&
    snapshot.promotions.some(
      it =>
        it.stage === stage &&
        it.phase === 'Running' &&
        it.landing?.state === 'landed' &&
        it.freight.every(id => written.includes(id)),
    );
  return isStored || isBeingPromoted;
}

/** Omits the commits in which the fields name nothing. */
async function readEach(reader: PlaceReader, commits: string[]) {
  const readings = new Map<string, CommitFields | undefined>();
  for (const commit of commits) {
    if (!(await reader.git.has(commit))) {
      readings.set(commit, undefined);
      continue;
    }
    const reading = await reader.readAt(commit).catch(undefinedIfTerminal);
    if (reading && (reading.freight.length > 0 || reading.value)) {
      const { fields, written, freight } = reading;
      readings.set(commit, { fields, written, freight });
    }
  }
  return readings;
}

/**
 * Removes an abandoned promotion from the records. Otherwise a manual commit
 * with the values that it only proposed would be attributed to it.
 */
function withoutPromotion({ snapshot, steps }: Records, id: string): Records {
  const promotions = snapshot.promotions.filter(it => it.id !== id);
  const isOther = (step: WritingStep) => step.promotionId !== id;
  return {
    snapshot: { ...snapshot, promotions },
    steps: new Map(
      [...steps].map(([stage, all]) => [stage, all.filter(isOther)]),
    ),
  };
}

/**
 * Keeps what is needed to continue once the branch can be read again.
 *
 * @param downAt - the current time, if the error affects the whole host
 */
function unknownState(
  { snapshot, stage, destination }: Source,
  error: string,
  downAt?: Date,
): Observation {
  const { target, repository, branch, declared } = destination;
  const stored = desiredStatesOf(snapshot, stage.name).find(
    state =>
      state.target === target &&
      state.branch === (branch ?? state.branch) &&
      repositoryKey(state.repository) === repositoryKey(repository),
  );
  const state = {
    stage: stage.name,
    target,
    repository,
    branch: branch ?? '',
    fields: declared,
    ...stored,
    commit: undefined,
    freight: [],
    value: undefined,
    error,
    outage: downAt && {
      system: gitHostName(repository),
      since: stored?.outage?.since ?? downAt.toISOString(),
    },
  };
  return { state, commits: [] };
}

function otherWrites({ steps }: Records, place: WritePlace) {
  return [...steps].flatMap(([stage, own]) =>
    [...new Set(own.map(({ target }) => target))]
      .filter(target => stage.name !== place.stage || target !== place.target)
      .flatMap(target => writesTo({ ...place, target }, own)),
  );
}

function undefinedIfTerminal(error: unknown): undefined {
  if (!isTerminal(error)) {
    throw error;
  }
  return undefined;
}
