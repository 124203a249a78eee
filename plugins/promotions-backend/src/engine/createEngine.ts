import { LoggerService } from '@backstage/backend-plugin-api';
import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  IncomingDeployment,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import * as administration from './administration/administration';
import { readBoard } from './queries/board';
import { EventOutcome, EventSender } from './callers';
import { changePipeline, PipelineAccess } from './changePipeline';
import * as commands from './commands';
import { decisions } from './queries/decisions';
import * as environments from './administration/environments';
import { EventIntake, IntakeLimits, isRepeated } from './events/EventIntake';
import { getPromotion } from './queries/getPromotion';
import { getRun, getTask } from './queries/getRun';
import { inboxOf } from './queries/inbox';

/** What the engine tells the rest of the backend. */
export interface EngineHooks {
  /** Something happened in the stage: its conditions are worth a look. */
  stageTouched(pipelineId: string, stage: string): void;
  refreshDocument(pipelineId: string): Promise<void>;
}

/** What can be asked of the engine. */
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
};

type Calls = typeof CALLS;

/** The same without the first parameter, which is known. */
type Bound<Functions> = {
  [Name in keyof Functions]: Functions[Name] extends (
    access: PipelineAccess,
    ...args: infer Args
  ) => infer Result
    ? (...args: Args) => Result
    : never;
};

/**
 * Everything that the router, a worker or an event may ask for. Callers have
 * authorized who asks; the engine checks everything else. Unknown things throw
 * `NotFoundError`, impossible ones `InputError` or `ConflictError`.
 */
export type Engine = ReturnType<typeof createEngine>;

export function createEngine(
  access: PipelineAccess,
  hooks: EngineHooks,
  options: { intake?: Partial<IntakeLimits>; logger?: LoggerService } = {},
) {
  const intake = new EventIntake({
    store: access.store,
    environments: access.environments?.current,
    now: access.now,
    limits: options.intake,
    logger: options.logger,
    taken: (pipelineId, stages) =>
      stages.forEach(stage => hooks.stageTouched(pipelineId, stage)),
  });
  const calls = Object.fromEntries(
    Object.entries(CALLS).map(([name, call]) => [
      name,
      (call as Function).bind(undefined, access),
    ]),
  ) as Bound<Calls>;
  return {
    ...calls,

    /** One pass: looks at the pipeline and does what follows from what is known. */
    async reconcile(pipelineId: string): Promise<void> {
      const pass = () =>
        changePipeline(access, pipelineId, () => ({ result: undefined }));
      const { telemetry } = access;
      await (telemetry ? telemetry.timed('pass', pass, resultOf) : pass());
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
      await hooks.refreshDocument(pipelineId);
      const summary = await access.store.getPipeline(pipelineId);
      if (!summary) {
        throw new NotFoundError(`There is no pipeline ${pipelineId}.`);
      }
      return summary;
    },

    /**
     * Takes in what a sender reports, for good once this resolves with 202; what
     * follows from it is for the next pass, which is due then.
     *
     * @throws ServiceUnavailableError when it may be sent again
     */
    async acceptEvent(
      event: IncomingDeployment,
      sender: EventSender,
    ): Promise<EventOutcome> {
      const outcome = await intake.take(event, sender);
      if (outcome.status === 202) {
        access.telemetry?.count('events', {
          outcome: isRepeated(outcome) ? 'repeated' : 'accepted',
        });
      }
      return outcome;
    },

    /** Resolves when no event waits to be taken in. */
    drainEvents: () => intake.drain(),
  };
}

function resultOf(result: object): { result: string } {
  if (!('error' in result)) {
    return { result: 'ok' };
  }
  const lost = result.error instanceof ConflictError;
  return { result: lost ? 'conflict' : 'error' };
}
