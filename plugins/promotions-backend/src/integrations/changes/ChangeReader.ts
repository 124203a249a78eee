import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ChangeDetails,
  ChangeReading,
  ChangeQuery,
  ChangeWriter,
  desiredStatesOf,
  outsideLikeness,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { repositoryLinks } from '@promotions/backstage-plugin-promotions-common';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import pLimit from 'p-limit';
import {
  listChangesToRead,
  withChangeReading,
} from '../../planner/pass/changeReadings';
import { changePipeline, queryPipeline } from '../../engine/changePipeline';
import { StageReader } from '../../execution/desiredState/StageReader';
import { messageOf } from '../../lib/messageOf';
import { listCommits } from './listCommits';
import { listOtherWorkloads } from './manifests';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

interface Options {
  access: PipelineAccess;
  reader: Pick<StageReader, 'files' | 'query' | 'signal'>;
  forgeOf(repository: string): string | undefined;
  logger: LoggerService;
}

const MAX_SUBJECT_LENGTH = 200;

/** An outage of a cluster makes many stages fail at once. */
const MAX_CONCURRENT_READS = 4;

/**
 * Finds the commits and promotions behind the changes of a failing stage, and
 * stores them. A pass requests this, so that no write has to wait for git.
 */
export class ChangeReader {
  readonly #running = new Map<string, Promise<void>>();
  readonly #limit = pLimit(MAX_CONCURRENT_READS);

  constructor(private readonly options: Options) {}

  /** Joins a read of the same stage that is running. Never rejects. */
  read(pipelineId: string, stage: string): Promise<void> {
    const key = JSON.stringify([pipelineId, stage]);
    const running =
      this.#running.get(key) ??
      this.#limit(() => this.#readAll(pipelineId, stage))
        .catch(error => {
          // A later pass requests it again.
          this.options.logger.debug(
            `Failed to read the changes of stage ${stage} of pipeline ${pipelineId}. ${error}`,
          );
        })
        .finally(() => this.#running.delete(key));
    this.#running.set(key, running);
    return running;
  }

  /** Repeats until it has also read the changes that arrived in the meantime. */
  async #readAll(pipelineId: string, stage: string) {
    const { access, reader } = this.options;
    const done: ChangeReading['details'] = {};
    while (!reader.signal.aborted) {
      const found = await queryPipeline(
        access,
        pipelineId,
        snapshot => ({ snapshot, requests: listRequests(snapshot, stage) }),
        { withPublished: true },
      );
      if (!found?.requests.some(({ key }) => !done[key])) {
        return;
      }
      const reading = await this.#readOnce(
        found.snapshot,
        stage,
        found.requests,
        done,
      );
      if (reader.signal.aborted) {
        return;
      }
      await changePipeline(access, pipelineId, snapshot => ({
        next: withChangeReading(snapshot, reading),
        result: undefined,
      }));
      if (reading.error) {
        return;
      }
      Object.assign(done, reading.details);
    }
  }

  async #readOnce(
    snapshot: EngineSnapshot,
    stage: string,
    requests: ChangeQuery[],
    done: ChangeReading['details'],
  ): Promise<ChangeReading> {
    const stored = snapshot.changeReadings?.find(it => it.stage === stage);
    const known = { ...stored?.details, ...done };
    const details: ChangeReading['details'] = {};
    let error: string | undefined;
    for (const request of requests) {
      const { key } = request;
      try {
        // After an error, use only stored details: each further request would
        // wait for its own timeout.
        if (known[key] || !error) {
          details[key] ??=
            known[key] ?? (await this.#readDetails(snapshot, stage, request));
        }
      } catch (cause) {
        error = messageOf(cause);
      }
    }
    const readAt = this.options.access.now().toISOString();
    return { stage, readAt, details, error };
  }

  async #readDetails(
    snapshot: EngineSnapshot,
    stage: string,
    request: ChangeQuery,
  ): Promise<ChangeDetails> {
    const { reader } = this.options;
    const { files } = reader;
    const { promotionId, target } = request;
    const writer = await this.#findWriter(snapshot, stage, promotionId);
    const state = desiredStatesOf(snapshot, stage).find(
      it =>
        it.fields.length > 0 && (it.target ?? target) === (target ?? it.target),
    );
    if (!files || !state) {
      return { writer };
    }
    const { repository, branch, fields } = state;
    const links = repositoryLinks(this.options.forgeOf(repository), repository);
    const published = (snapshot.left ?? []).filter(it => it.stage === stage);
    const findPublisher = (commit: string) =>
      published.find(it => outsideLikeness(it.revision, commit) > 0);
    const directories = fields.map(({ path }) => posix.dirname(path));
    const read = async (
      git: HistoryReader,
      head: string,
    ): Promise<ChangeDetails | undefined> => {
      const { images } = request;
      if (images) {
        return {
          otherWorkloads: await listOtherWorkloads(
            git,
            head,
            directories,
            images,
          ),
        };
      }
      const found = await listCommits(git, request, {
        head,
        directories,
        isRelease: commit => {
          const publisher = findPublisher(commit);
          return (
            publisher !== undefined && publisher.promotionId !== request.failed
          );
        },
      });
      const commits = [];
      for (const { commit, subject, author, committedAt } of found?.commits ??
        []) {
        const id =
          findPublisher(commit)?.promotionId ??
          // This may query the forge, whose outage must not hide the commits.
          (await git.claimedWriters(commit).catch(() => [])).at(0);
        commits.push({
          commit,
          repository,
          subject: subject.slice(0, MAX_SUBJECT_LENGTH),
          author,
          committedAt,
          url: links?.commit(commit),
          writer: await this.#findWriter(snapshot, stage, id),
        });
      }
      return found && { commits, isComplete: found.isComplete };
    };
    return reader.query(snapshot, state, async query => {
      const { heads } = await files.branches({ ...query, fresh: true });
      const head = heads.get(branch);
      const found =
        head &&
        (await files.open({ ...query, branch, head }, git => read(git, head)));
      return { writer, ...found };
    });
  }

  async #findWriter(
    { pipelineId }: EngineSnapshot,
    stage: string,
    id: string | undefined,
  ): Promise<ChangeWriter | undefined> {
    const { store } = this.options.access;
    const work = id ? await store.readWriter(id) : undefined;
    const pipeline = work && (await store.getPipeline(work.pipelineId));
    return (
      pipeline && {
        promotionId: work.id,
        isOwn: work.pipelineId === pipelineId && work.stage === stage,
        pipeline: pipeline.name,
        entityRef: pipeline.entityRef,
        stage: work.stage,
      }
    );
  }
}

function listRequests(snapshot: EngineSnapshot, name: string) {
  const stage = snapshot.pipeline.stages.find(it => it.name === name);
  return stage ? listChangesToRead(snapshot, stage) : [];
}
