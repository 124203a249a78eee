import { WatchedSnapshot } from '../../database/Store';
import {
  changePipeline,
  readSnapshotIfDeclared,
} from '../../engine/changePipeline';
import { KeyedBatcher } from '../../lib/KeyedBatcher';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

interface Edit<T = unknown> {
  /**
   * Must be pure, because it may be called several times.
   *
   * @param snapshot - includes the earlier edits of the batch, unlike `stored`
   */
  apply(
    snapshot: EngineSnapshot,
    context: { stored: EngineSnapshot; now: Date },
  ): { next: EngineSnapshot; result: T };
  /** A snapshot from `readSnapshot`, for the first attempt. */
  initial?: EngineSnapshot;
  withPublished?: boolean;
}

/**
 * Combines the reads and writes of the probes of one pipeline. They often run at
 * the same time, and their separate writes would conflict with each other.
 */
export class ProbeBatches {
  readonly #watched = new KeyedBatcher<void, WatchedSnapshot | undefined>(id =>
    this.access.store.readWatched(id),
  );
  readonly #snapshots = new KeyedBatcher<void, EngineSnapshot | undefined>(id =>
    readSnapshotIfDeclared(this.access, id, {
      partial: true,
      withPublished: true,
    }),
  );
  readonly #writes = new KeyedBatcher((id, edits: Edit[], hasWaited) =>
    this.#write(id, edits, hasWaited),
  );

  constructor(private readonly access: PipelineAccess) {}

  readWatched(pipelineId: string) {
    return this.#watched.add(pipelineId);
  }

  readSnapshot(pipelineId: string) {
    return this.#snapshots.add(pipelineId);
  }

  async change<T>(pipelineId: string, edit: Edit<T>): Promise<T> {
    return (await this.#writes.add(pipelineId, edit)).get(edit) as T;
  }

  #write(pipelineId: string, edits: Edit[], hasWaited: boolean) {
    const [{ initial }] = edits;
    const isCurrent = !hasWaited && edits.every(it => it.initial === initial);
    return changePipeline(
      this.access,
      pipelineId,
      (stored, now) => {
        const result = new Map<Edit, unknown>();
        let next = stored;
        for (const edit of edits) {
          const applied = edit.apply(next, { stored, now });
          result.set(edit, applied.result);
          next = applied.next;
        }
        return { next, result };
      },
      {
        ...(isCurrent && { initial }),
        withPublished: edits.some(it => it.withPublished),
      },
    );
  }
}
