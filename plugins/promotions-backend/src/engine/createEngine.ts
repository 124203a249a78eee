import { ConflictError, NotFoundError } from '@backstage/errors';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { isRetryable } from '@promotions/backstage-plugin-promotions-common/internal';
import * as administration from './administration/administration';
import { readBoard } from './queries/board';
import { changePipeline } from './changePipeline';
import * as commands from './commands';
import { decisions } from './queries/decisions';
import * as environments from './administration/environments';
import { getPromotion } from './queries/getPromotion';
import { getRun, getTask } from './queries/getRun';
import { inboxOf } from './queries/inbox';
import { readMergeBlockers } from './queries/mergeBlockers';
import { PipelineAccess } from './PipelineAccess';

/** Callbacks from the engine to the rest of the backend. */
export interface EngineHooks {
  /** Called after activity in a stage, so that its conditions are probed. */
  stageTouched(pipelineId: string, stage: string): void;
  refreshDocument(pipelineId: string): Promise<void>;
  /** Polls the origins for new versions. */
  discover?(pipelineId: string): Promise<void>;
  /** Reads from git what a stage has, or all stages. */
  observe?(pipelineId: string, stage?: string): Promise<void>;
}

/** How long a dry run waits for a slow repository. */
const MAX_OBSERVE_WAIT_MS = 3_000;

/** How long a refresh waits for a slow registry. */
const MAX_DISCOVERY_WAIT_MS = 5_000;

/** The engine's commands and queries. */
const CALLS = {
  ...commands,
  ...administration,
  ...environments,
  board: readBoard,
  decisions,
  getPromotion,
  getRun,
  getTask,
  inboxOf,
  readMergeBlockers,
};

type Calls = typeof CALLS;

/** The functions with their first parameter bound. */
type Bound<Functions> = {
  [Name in keyof Functions]: Functions[Name] extends (
    access: PipelineAccess,
    ...args: infer Args
  ) => infer Result
    ? (...args: Args) => Result
    : never;
};

/**
 * The operations available to the router and workers. Callers
 * handle authorization; the engine validates everything else. It throws
 * `NotFoundError` for unknown resources, and `InputError` or `ConflictError`
 * for invalid requests.
 */
export type Engine = ReturnType<typeof createEngine>;

export function createEngine(access: PipelineAccess, hooks: EngineHooks) {
  const calls = Object.fromEntries(
    Object.entries(CALLS).map(([name, call]) => [
      name,
      (call as Function).bind(undefined, access),
    ]),
  ) as Bound<Calls>;
  /** Polls git first. A retry reuses earlier steps only if the stage has not changed since. */
  const observeStageOf = async (promotionId: string) => {
    const { promotion } = (await access.store.getPromotion(promotionId)) ?? {};
    if (promotion && isRetryable(promotion)) {
      await hooks.observe?.(promotion.pipelineId, promotion.stage);
    }
  };
  const discover = async (pipelineId: string) => hooks.discover?.(pipelineId);
  return {
    ...calls,

    /**
     * A dry run first polls git, so that it can warn of a commit that was made
     * outside Promotions and that the promotion would overwrite.
     */
    async createPromotion(
      ...args: Parameters<Bound<Calls>['createPromotion']>
    ) {
      const [pipelineId, { stage, dryRun }] = args;
      if (dryRun && hooks.observe) {
        await resultWithin(
          MAX_OBSERVE_WAIT_MS,
          hooks.observe(pipelineId, stage),
        );
      }
      return calls.createPromotion(...args);
    },

    async retryPromotion(...args: Parameters<Bound<Calls>['retryPromotion']>) {
      await observeStageOf(args[0]);
      return calls.retryPromotion(...args);
    },

    async previewRetry(...args: Parameters<Bound<Calls>['previewRetry']>) {
      await observeStageOf(args[0]);
      return calls.previewRetry(...args);
    },

    /**
     * Runs one pass: evaluates the pipeline and writes the resulting changes.
     * If that fails, it schedules a retry and throws.
     */
    async reconcile(pipelineId: string): Promise<void> {
      const pass = () =>
        changePipeline(access, pipelineId, () => ({ result: undefined }));
      const { telemetry } = access;
      try {
        await (telemetry ? telemetry.timed('pass', pass, resultOf) : pass());
      } catch (error) {
        await access.store.recordFailedPass(pipelineId, access.now());
        throw error;
      }
    },

    async finishPromotion(
      ...args: Parameters<Bound<Calls>['finishPromotion']>
    ): Promise<void> {
      await calls.finishPromotion(...args);
      const [{ pipelineId, stage }] = args;
      hooks.stageTouched(pipelineId, stage);
    },

    async finishTask(
      ...args: Parameters<Bound<Calls>['finishTask']>
    ): Promise<void> {
      await calls.finishTask(...args);
      const [{ pipelineId, task }] = args;
      hooks.stageTouched(pipelineId, task.stage);
    },

    async refresh(pipelineId: string): Promise<PipelineSummary> {
      // Git and the origins are read even if the document's host is rate limited.
      await hooks
        .refreshDocument(pipelineId)
        .finally(() =>
          Promise.all([
            hooks.observe?.(pipelineId),
            resultWithin(MAX_DISCOVERY_WAIT_MS, discover(pipelineId)),
          ]),
        );
      const summary = await access.store.getPipeline(pipelineId);
      if (!summary) {
        throw new NotFoundError(`Pipeline ${pipelineId} not found.`);
      }
      return summary;
    },
  };
}

function resultOf(result: object): { result: string } {
  if (!('error' in result)) {
    return { result: 'ok' };
  }
  const lost = result.error instanceof ConflictError;
  return { result: lost ? 'conflict' : 'error' };
}
