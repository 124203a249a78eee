import {
  commitOf,
  quietRepeat,
} from '@promotions/backstage-plugin-promotions-common/engine';
import DataLoader from 'dataloader';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { Repeat, repeatedState } from '../../database/events/repeats';
import { StoredReport } from '../../database/Store';
import { EngineSnapshot, PipelineAccess } from '../../engine/changePipeline';
import { StageReader } from '../../execution/desiredState/StageReader';
import { CommitFiles, TargetFiles } from './CommitFiles';
import { ReadReport } from './resolutions';

/** Estimated memory of a cached repeat. */
const REPEAT_BYTES = 2_000;

interface CachedRepeat extends Omit<Repeat, 'report'> {
  /** See `contentOf`. */
  content: string;
  files?: TargetFiles;
}

/**
 * Settles the reports that change neither the versions nor the phase of their
 * target, without a pass. On a shared branch, that is nearly every report.
 *
 * The result is cached for each target. It holds while the pipeline's revision,
 * the target's version files and the rest of the report stay the same.
 */
export class RepeatedReports {
  readonly #cache = new Cache<CachedRepeat>();
  readonly #files: CommitFiles;
  readonly #writes: DataLoader<Repeat, boolean>;

  constructor(
    private readonly access: PipelineAccess,
    reader: Pick<StageReader, 'files' | 'query'>,
  ) {
    const { store, now } = access;
    this.#files = new CommitFiles(store, reader, () =>
      [...this.#cache.values()].flatMap(({ files }) => files ?? []),
    );
    this.#writes = new DataLoader(all => store.saveRepeats([...all], now()), {
      cache: false,
    });
  }

  /** Settles the leading reports that the cache covers, and returns them. */
  async settleCached(reports: StoredReport[]): Promise<StoredReport[]> {
    const cached = await Promise.all(reports.map(it => this.#lookup(it)));
    return this.#settle(reports, cached);
  }

  /** Settles the leading reports that repeat the snapshot, and returns them. */
  settle(
    snapshot: EngineSnapshot,
    read: ReadReport[],
  ): Promise<StoredReport[]> {
    const { pipelineId, revision } = snapshot;
    const repeats = read.map(({ report, event, files }) => {
      const state =
        event?.revision === report.event.revision &&
        quietRepeat(snapshot, event);
      return state
        ? {
            revision,
            state,
            content: contentOf(report),
            files: files && { ...files, pipelineId, stage: state.stage },
          }
        : undefined;
    });
    return this.#settle(
      read.map(({ report }) => report),
      repeats,
    );
  }

  async #lookup(report: StoredReport): Promise<CachedRepeat | undefined> {
    const cached = this.#cache.get(keyOf(report));
    const commit = commitOf(report.event.revision);
    const applies =
      commit &&
      !report.retryAt &&
      cached?.content === contentOf(report) &&
      (commit === commitOf(cached.state.revision) ||
        (cached.files &&
          (await this.#files.areUnchanged(cached.files, commit))));
    return applies ? cached : undefined;
  }

  /** No repeat overtakes another report of its target. */
  async #settle(
    reports: StoredReport[],
    repeats: Array<CachedRepeat | undefined>,
  ) {
    const blocked = new Set<string>();
    const settled = reports.map(async (report, index) => {
      const key = keyOf(report);
      const repeat = repeats[index];
      if (!repeat || blocked.has(key)) {
        blocked.add(key);
        this.#cache.delete(key);
        return [];
      }
      const state = repeatedState(repeat.state, report.event);
      if (!(await this.#writes.load({ ...repeat, state, report }))) {
        return [];
      }
      this.#cache.set(key, { ...repeat, state }, REPEAT_BYTES);
      this.access.telemetry?.count('events', { outcome: 'settled' });
      return report;
    });
    return (await Promise.all(settled)).flat();
  }
}

function keyOf({ pipelineId, event }: StoredReport): string {
  return JSON.stringify([pipelineId, event.stage, event.target]);
}

/** Serializes all of a report that can affect a decision, except its commit. */
function contentOf({ event, candidates }: StoredReport): string {
  const { phase, revision, expected, imageMatch, url } = event;
  const content = [phase, revision, expected, imageMatch, url, candidates];
  return JSON.stringify(content).replaceAll(commitOf(revision) ?? revision, '');
}
