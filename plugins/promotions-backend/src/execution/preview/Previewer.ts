import {
  FileDiff,
  Preview,
  PreviewRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideTogether,
  endStep,
  isPassedOver,
  newPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import pLimit from 'p-limit';
import { ulid } from 'ulid';
import { Actor } from '../../engine/callers';
import { PipelineAccess, readSnapshot } from '../../engine/changePipeline';
import {
  assertActive,
  assertHasSteps,
  findMembers,
  findStage,
  namedIn,
} from '../../engine/lookUp';
import { advance } from '../worker/advance';
import {
  definitionOf,
  ofPromotion,
  saidBy,
  Work,
} from '../../engine/work/work';
import { WorkDirs } from '../workDirs/WorkDirs';
import { messageOf } from '../../lib/messageOf';
import { addDiffs } from './fileDiffs';
import { previewHost, PreviewSurroundings, Seen } from './previewHost';

/** Previews that run at the same time; others wait for their turn. */
const AT_ONCE = 4;

/** Milliseconds. */
const LONGEST = 30_000;
/** What of it steps have to stop, once they are told to. */
const GRACE = 2_000;

const TOO_LONG =
  'The preview took too long and was stopped. The promotion itself has more time.';

/** What {@link Previewer} needs. */
export interface PreviewerOptions extends PreviewSurroundings {
  access: PipelineAccess;
  longestMs?: number;
}

/** Runs the first steps of promotions that nobody has asked for. */
export class Previewer {
  readonly #turn = pLimit(AT_ONCE);
  readonly #stopped = new AbortController();

  constructor(private readonly options: PreviewerOptions) {}

  stop(): void {
    this.#stopped.abort();
  }

  /**
   * How a promotion would change files.
   *
   * @throws InputError for a stage or freight that the pipeline does not have
   * @throws ConflictError when the pipeline is archived
   */
  async preview(
    pipelineId: string,
    request: PreviewRequest,
    actor: Actor,
  ): Promise<Preview> {
    const work = await this.#plan(pipelineId, request, actor);
    return this.#turn(() => this.#run(work));
  }

  async #plan(
    pipelineId: string,
    request: PreviewRequest,
    actor: Actor,
  ): Promise<Work> {
    const { access } = this.options;
    const snapshot = await readSnapshot(access, pipelineId, {
      freight: namedIn(request),
      toShow: true,
    });
    const now = access.now();
    const stage = findStage(snapshot, request.stage);
    const members = findMembers(snapshot, stage, request);
    const [freight, ...others] = members;
    assertHasSteps(stage);
    assertActive(snapshot);
    const { ref } = actor;
    const { promotion, ...planned } = newPromotion({
      id: ulid(now.getTime()),
      pipelineId,
      stage,
      freight,
      with: others,
      current: snapshot.current,
      decision: decideTogether({ snapshot, stage, members, now, actor: ref }),
      trigger: actor.kind,
      requestedBy: ref,
      now,
    });
    const startedAt = now.toISOString();
    return ofPromotion({
      ...planned,
      promotion: { ...promotion, phase: 'Running', startedAt },
    });
  }

  async #run(work: Work): Promise<Preview> {
    const { options } = this;
    const { longestMs = LONGEST, workDirBase, logger } = options;
    const halt = AbortSignal.any([
      this.#stopped.signal,
      AbortSignal.timeout(Math.max(0, longestMs - GRACE)),
    ]);
    const files: FileDiff[] = [];
    const { host, seen } = previewHost(options, {
      work,
      halt,
      graceMs: GRACE,
      // Then the working directory goes.
      finish: () => addDiffs(files, seen, halt),
    });
    try {
      for (const part of eachTarget(work, options.now())) {
        await advance(part, host);
        await addDiffs(files, seen, halt);
      }
      return { files, ...toldOf(work, seen, halt) };
    } catch (error) {
      return { files: [], message: this.#whyNot(error, halt) };
    } finally {
      await new WorkDirs(workDirBase, work).remove().catch(error => {
        // It goes at the next start.
        logger.warn('What a preview worked on could not be removed', error);
      });
    }
  }

  #whyNot(error: unknown, halt: AbortSignal): string {
    if (halt.aborted) {
      return TOO_LONG;
    }
    if (isTerminal(error)) {
      return messageOf(error);
    }
    this.options.logger.warn('A preview ended early', error as Error);
    return 'The preview did not succeed. Try again later.';
  }
}

/** In a promotion, a target may have to wait until the one before it is done. */
function eachTarget(work: Work, now: Date): Work[] {
  const targets = new Set(work.steps.map(({ target }) => target));
  return [...targets].map(target => ({
    ...work,
    steps: work.steps.map(step =>
      step.target === target
        ? step
        : endStep(step, 'Skipped', 'It is of another target.', now),
    ),
  }));
}

/** Why there is no more to see. */
function toldOf(
  work: Work,
  { steps, stopped }: Seen,
  halt: AbortSignal,
): Pick<Preview, 'stoppedBefore' | 'message'> {
  if (halt.aborted) {
    return { message: TOO_LONG };
  }
  const failed = steps.find(
    ({ id, index, state, consecutiveErrors }) =>
      !stopped.has(id) &&
      !isPassedOver(definitionOf(work, index)) &&
      (state === 'Failed' || state === 'Errored' || consecutiveErrors > 0),
  );
  const first = steps.find(({ id }) => stopped.has(id));
  return {
    ...(first && { stoppedBefore: first.id }),
    ...(failed && { message: saidBy(failed) }),
  };
}
