import { ConflictError } from '@backstage/errors';
import {
  FileDiff,
  Preview,
  PreviewRequest,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isSourceClone,
  GIT_STEP,
  decideTogether,
  toGoal,
  toRollback,
  continuesOnError,
  hasEnded,
  stepName,
  ENGINE_ACTOR,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import pLimit from 'p-limit';
import { ulid } from 'ulid';
import { classifyRequest } from '../../planner/pass/rollback/classifyRequest';
import { endStep } from '../../planner/steps/transitions';
import { newPromotion } from '../../planner/pass/promotions';
import { Actor } from '../../engine/callers';
import { readSnapshot, querySnapshot } from '../../engine/changePipeline';
import {
  assertActive,
  assertTakesPromotions,
  findMembers,
  findStage,
  namedIn,
} from '../../engine/lookup';
import { WorkFacts } from '../../database/types';
import { readFacts } from '../../engine/work/facts';
import { WorkHost } from '../session/session';
import { advance } from '../worker/advance';
import {
  definitionOf,
  ofPromotion,
  stepFailureMessage,
  Work,
} from '../../engine/work/work';
import { WorkDirs } from '../session/WorkDirs';
import { messageOf } from '../../lib/messageOf';
import { FileCheck, onlyFileSteps, toFileCheck } from './fileCheck';
import { addDiffs } from './fileDiffs';
import { previewHost, PreviewDependencies, PreviewState } from './previewHost';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

const MAX_CONCURRENT_PREVIEWS = 4;

const TIMEOUT_MS = 30_000;
/** The part of the timeout that is reserved for steps to stop. */
const GRACE_MS = 2_000;

const TIMEOUT_MESSAGE =
  'The preview timed out. The promotion itself has a longer timeout.';

export interface PreviewerOptions extends PreviewDependencies {
  access: PipelineAccess;
  timeoutMs?: number;
}

/** Previews a promotion by running its first steps without side effects. */
export class Previewer {
  readonly #limit = pLimit(MAX_CONCURRENT_PREVIEWS);
  readonly #stopped = new AbortController();

  constructor(private readonly options: PreviewerOptions) {}

  stop(): void {
    this.#stopped.abort();
  }

  /**
   * Returns the file changes that a promotion would make.
   *
   * @throws InputError if the stage or freight is not in the pipeline
   * @throws ConflictError if the pipeline is archived
   */
  async preview(
    pipelineId: string,
    request: PreviewRequest,
    actor: Actor,
  ): Promise<Preview> {
    const { preview } = await this.#runRequest(pipelineId, request, snapshot =>
      this.#plan(snapshot, request, actor),
    );
    return preview;
  }

  /**
   * Returns the commits that the sources of the stage have now. See `Promotion.sourceCommits`.
   *
   * @throws ConflictError if a source cannot be cloned
   */
  async readSourceHeads(
    pipelineId: string,
    request: PreviewRequest,
    actor: Actor,
  ): Promise<Record<string, string>> {
    const { now } = this.options;
    const { preview, seen } = await this.#runRequest(
      pipelineId,
      request,
      snapshot => toHeadLookup(this.#plan(snapshot, request, actor), now()),
    );
    if (preview.message) {
      throw new ConflictError(
        `Cannot read the head of the source. ${preview.message}`,
      );
    }
    return Object.fromEntries(
      seen.steps.flatMap(({ output }) =>
        output?.source ? [[output.source, output.commit]] : [],
      ),
    );
  }

  #runRequest(
    pipelineId: string,
    request: PreviewRequest,
    plan: (snapshot: EngineSnapshot) => Work,
  ) {
    const { access, registry, store } = this.options;
    // Plan only after the wait for a free slot. Planning creates the work's ID,
    // and the worker removes the directory of a preview whose ID is not recent.
    return this.#limit(async () => {
      const work = await querySnapshot(
        access,
        await readSnapshot(access, pipelineId, {
          partial: true,
          freight: namedIn(request),
          forDisplay: true,
        }),
        plan,
      );
      return this.#run(work, { registry, facts: () => readFacts(store, work) });
    });
  }

  /**
   * Runs only the steps that clone and that write the version, for a stage and
   * freight that need not be stored. Its messages have no file's contents.
   */
  checkFiles(stage: Stage, facts: WorkFacts): Promise<FileCheck> {
    const { registry, now } = this.options;
    return this.#limit(async () => {
      const [freight, ...others] = facts.freight;
      const work = toWork({
        pipelineId: facts.pipeline.id,
        stage,
        freight,
        with: others,
        current: [],
        decision: {
          stage: stage.name,
          freight: freight.id,
          at: now().toISOString(),
          verdict: 'Eligible',
          requirements: [],
          nextChangeAt: null,
          eligibleAt: null,
        },
        trigger: 'service',
        requestedBy: ENGINE_ACTOR,
        now: now(),
      });
      const original = new Map();
      const { preview, seen } = await this.#run(work, {
        registry: { steps: onlyFileSteps(registry.steps, original) },
        facts: async () => facts,
      });
      return { ...toFileCheck(preview, seen.steps, registry.steps), original };
    });
  }

  #plan(snapshot: EngineSnapshot, request: PreviewRequest, actor: Actor): Work {
    const now = this.options.access.now();
    const stage = findStage(snapshot, request.stage);
    const members = findMembers(snapshot, stage, request);
    const [freight, ...others] = members;
    assertTakesPromotions(stage);
    assertActive(snapshot);
    const { ref } = actor;
    const goal = toGoal({});
    const work = toWork({
      pipelineId: snapshot.pipelineId,
      stage,
      freight,
      with: others,
      current: snapshot.current,
      decision: decideTogether({ snapshot, stage, members, now, actor: ref }),
      trigger: actor.kind,
      requestedBy: ref,
      rollback: toRollback(
        classifyRequest(snapshot, stage, members, goal),
        goal,
      ),
      now,
    });
    const { sourceHead } = request;
    // An approver must see the commits of the request, although the head may have moved.
    const open = sourceHead
      ? snapshot.promotions.find(
          it =>
            !it.finishedAt &&
            it.stage === stage.name &&
            it.freight.includes(freight.id),
        )
      : undefined;
    const sourceCommits = open?.sourceCommits;
    return {
      ...work,
      promotion: { ...work.promotion!, sourceHead, sourceCommits },
    };
  }

  async #run(
    work: Work,
    {
      registry,
      facts,
    }: Pick<PreviewerOptions, 'registry'> & Pick<WorkHost, 'facts'>,
  ): Promise<{ preview: Preview; seen: PreviewState }> {
    const options = { ...this.options, registry };
    const { timeoutMs = TIMEOUT_MS, workDirBase, logger } = options;
    const halt = AbortSignal.any([
      this.#stopped.signal,
      AbortSignal.timeout(Math.max(0, timeoutMs - GRACE_MS)),
    ]);
    const files: FileDiff[] = [];
    const { host, seen } = previewHost(options, {
      work,
      facts,
      halt,
      graceMs: GRACE_MS,
      // Collect the diffs before the working directory is removed.
      finish: () => addDiffs(files, seen, halt),
    });
    try {
      for (const part of splitByTarget(work, options.now())) {
        await advance(part, host);
        await addDiffs(files, seen, halt);
      }
      const reason = stopReason(work, seen, halt, registry);
      return { preview: { files, ...reason }, seen };
    } catch (error) {
      const message = this.#errorMessage(error, halt);
      return { preview: { files: [], message }, seen };
    } finally {
      await new WorkDirs(workDirBase, work).remove().catch(error => {
        // The step worker removes it later.
        logger.warn(
          'Failed to remove the working directory of a preview',
          error,
        );
      });
    }
  }

  #errorMessage(error: unknown, halt: AbortSignal): string {
    if (halt.aborted) {
      return TIMEOUT_MESSAGE;
    }
    if (isTerminal(error)) {
      return messageOf(error);
    }
    this.options.logger.warn('Preview failed', error as Error);
    return 'The preview failed. Try again later.';
  }
}

/** Plans a promotion that has just started. */
function toWork(options: Omit<Parameters<typeof newPromotion>[0], 'id'>): Work {
  const { now } = options;
  const { promotion, ...planned } = newPromotion({
    ...options,
    id: ulid(now.getTime()),
  });
  const startedAt = now.toISOString();
  return ofPromotion({
    ...planned,
    promotion: { ...promotion, phase: 'Running', startedAt },
  });
}

/**
 * Returns work that only clones the present heads, whichever commits an open request has.
 * The other steps may be slow, or end a preview before it reaches a clone.
 */
function toHeadLookup(work: Work, now: Date): Work {
  return {
    ...work,
    promotion: { ...work.promotion!, sourceCommits: undefined },
    steps: work.steps.map(step =>
      step.uses === GIT_STEP.clone &&
      isSourceClone(step.id, definitionOf(work, step.index).with)
        ? step
        : endStep(step, 'Skipped', 'Clones no source.', now),
    ),
  };
}

/**
 * Splits the work by target, so that no target waits for an earlier one as it
 * would in a promotion.
 */
function splitByTarget(work: Work, now: Date): Work[] {
  const targets = new Set(work.steps.map(({ target }) => target));
  return [...targets].map(target => ({
    ...work,
    steps: work.steps.map(step =>
      step.target === target
        ? step
        : endStep(step, 'Skipped', 'Belongs to another target.', now),
    ),
  }));
}

/** Explains why the preview stopped. */
function stopReason(
  work: Work,
  { steps, stopped, transient }: PreviewState,
  halt: AbortSignal,
  registry: PreviewDependencies['registry'],
): Pick<Preview, 'stoppedBefore' | 'message' | 'fails'> {
  if (halt.aborted) {
    return { message: TIMEOUT_MESSAGE };
  }
  const failed = steps.find(
    ({ id, index, state, consecutiveErrors }) =>
      !stopped.has(id) &&
      !continuesOnError(definitionOf(work, index)) &&
      (state === 'Failed' || state === 'Errored' || consecutiveErrors > 0),
  );
  const first = steps.find(({ id }) => stopped.has(id));
  const missesFiles = steps.some(
    step => !hasEnded(step) && registry.steps.get(step.uses)?.buildsWorkDir,
  );
  return {
    ...(first && { stoppedBefore: first.id }),
    ...(first &&
      missesFiles && {
        message: `Step '${stepName(
          first,
        )}' cannot run in a preview, so later file changes are not shown.`,
      }),
    ...(failed && { message: stepFailureMessage(failed) }),
    ...(failed && !transient.has(failed.id) && { fails: true }),
  };
}
