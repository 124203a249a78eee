import {
  repositoryName,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FieldReading,
  PipelineSnapshot,
  requireFreight,
  versionsHeld,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CommitHistory } from '@promotions/backstage-plugin-promotions-node';
import {
  HistoryReader,
  RepositoryFiles,
  RepositoryQuery,
  WithFiles,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { findDesiredState } from '../../planner/pass/state/desiredStates';
import { WritingStep } from '../../database/promotions/versionFields';
import { queryPipeline, querySnapshot } from '../../engine/changePipeline';
import { withTimeout } from '../../lib/timeout';
import { Outbounds, stagesOf } from '../../outbound';
import type { LookUpArtifacts } from './baseline/recordBaselines';
import { Destination, hasVersionInGit } from './destinations';
import { PlaceReader } from './PlaceReader';
import { writesTo } from './writes';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

export interface StageReaderOptions {
  access: PipelineAccess;
  /** The commit histories that modules provide. */
  histories(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  timeoutMs: number;
  /** Optional. Without it, the artifacts of a baseline are not looked up. */
  lookUpArtifacts?: LookUpArtifacts;
}

/** A pipeline, with the writing steps of each stage that pushes. */
export interface Records {
  snapshot: EngineSnapshot;
  steps: Map<Stage, WritingStep[]>;
}

export interface Source extends Records {
  stage: Stage;
  destination: Destination;
  /** Whether the branch heads must be requested again. */
  fresh: boolean;
  /** Whether other pipelines read the same commits. */
  isShared?: boolean;
  /** Whether only the head is read, without a search for outside commits. */
  skipsHistory?: boolean;
  /** ID of a running promotion whose steps have all ended. */
  finished?: string;
}

/** Reads what stages have written, and opens their branches with their grants. */
export class StageReader {
  readonly #stopped = new AbortController();

  constructor(private readonly options: StageReaderOptions) {}

  /** Undefined without the git module. */
  get files(): RepositoryFiles | undefined {
    return this.options
      .histories()
      .find(
        (history): history is CommitHistory & WithFiles => 'files' in history,
      )?.files;
  }

  /** Aborted once the reader is stopped. */
  get signal(): AbortSignal {
    return this.#stopped.signal;
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** Runs a query of a repository, with the grants of a stage. */
  query<T>(
    pipeline: Parameters<typeof stagesOf>[0] & Pick<PipelineSnapshot, 'entity'>,
    { stage, repository }: Pick<WritePlace, 'stage' | 'repository'>,
    run: (query: RepositoryQuery) => Promise<T>,
  ): Promise<T> {
    const { outboundFor, timeoutMs } = this.options;
    const all = stagesOf(pipeline);
    const stages = all.stages.filter(({ name }) => name === stage);
    const outbound = outboundFor(pipeline.entity, { for: { ...all, stages } });
    return withTimeout(
      timeoutMs,
      signal => run({ repository, outbound, signal }),
      this.#stopped.signal,
    );
  }

  /** @param options - `stage` defaults to all stages */
  async records(
    pipelineId: string,
    options: { stage?: string; snapshot?: EngineSnapshot } = {},
  ): Promise<Records | undefined> {
    const read = async (snapshot: EngineSnapshot) => {
      if (snapshot.summary.state === 'Archived') {
        return undefined;
      }
      const steps = await this.#steps(snapshot, options.stage);
      const freight = [...steps.values()]
        .flat()
        .flatMap(it => [
          ...it.freight,
          ...Object.values(it.record?.versions ?? {}),
        ]);
      requireFreight(snapshot, { freight });
      return { snapshot, steps };
    };
    const { access } = this.options;
    if (!this.files) {
      return undefined;
    }
    return options.snapshot
      ? querySnapshot(access, options.snapshot, read)
      : queryPipeline(access, pipelineId, read, { withPublished: true });
  }

  async #steps({ pipelineId, pipeline }: PipelineSnapshot, only?: string) {
    const { store } = this.options.access;
    const steps = new Map<Stage, WritingStep[]>();
    for (const stage of pipeline.stages.filter(hasVersionInGit)) {
      if ((only ?? stage.name) === stage.name) {
        // In an external stage, no value is expected, even after earlier promotions.
        steps.set(
          stage,
          stage.external
            ? []
            : await store.readWritingSteps(pipelineId, stage.name),
        );
      }
    }
    return steps;
  }

  /** Whether no step has written since the records were read. */
  async areUnchanged({ snapshot, steps }: Records): Promise<boolean> {
    return isDeepStrictEqual(await this.#steps(snapshot), steps);
  }

  /** Explains why `read` returned undefined, from the listing that it used. */
  async describeMissingBranch({
    snapshot,
    stage,
    destination: { repository, branch },
  }: Source): Promise<string> {
    const { defaultBranch } = await this.query(
      snapshot,
      { stage: stage.name, repository },
      query => this.files!.branches({ ...query, fresh: false }),
    );
    const missing = branch ? `branch ${branch}` : 'default branch';
    const hint = defaultBranch
      ? ` Its default branch is ${defaultBranch}.`
      : '';
    return `${repositoryName(repository)} has no ${missing}.${hint}`;
  }

  /** Returns undefined if the branch does not exist. */
  read<T>(
    { snapshot, steps, stage, destination, fresh, isShared }: Source,
    read: (reader: PlaceReader, head: string) => Promise<T>,
  ): Promise<T | undefined> {
    const { repository, target, declared } = destination;
    const files = this.files!;
    return this.query(
      snapshot,
      { stage: stage.name, repository },
      async query => {
        const { heads, defaultBranch = '' } = await files.branches({
          ...query,
          fresh,
        });
        const { branch = defaultBranch } = destination;
        const place = { stage: stage.name, target, repository, branch };
        const known = {
          snapshot,
          stage,
          place,
          declared,
          writes: writesTo(place, steps.get(stage) ?? [], declared),
          seenPromotion: findDesiredState(snapshot, place)?.searchedPromotion,
          versionsHeld: (reading: FieldReading) =>
            querySnapshot(this.options.access, snapshot, it =>
              versionsHeld(it, stage, reading),
            ),
        };
        const head = heads.get(branch);
        if (head === undefined) {
          return undefined;
        }
        const branchQuery = { ...query, branch, head };
        const use = async (git: HistoryReader) =>
          read(await PlaceReader.open(known, git), head);
        return isShared
          ? use(files.sharedReader(branchQuery))
          : files.open(branchQuery, use);
      },
    );
  }
}
