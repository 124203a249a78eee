import {
  Stage,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  abortRun,
  applyToSnapshot,
  noChanges,
  UntypedPassChanges,
  planPass,
  rerunRun,
} from '@promotions/backstage-plugin-promotions-backend/planner';
import {
  canAbort,
  canRerun,
  isRunOf,
  isUnfinished,
  isVerifiedIn,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { readFreight } from './freight';
import { pipelineOf, snapshotOf } from './snapshot';
import { taskState } from './tasks';
import { DEFAULT_NOW, duration } from './values';

const taskPhase = z.enum(['verification', 'promotionTasks']);

/** One event in a stage. The engine reconciles after each. */
export const stageEventSchema = z.union([
  /** A task of the current round changes state. */
  z.strictObject({
    task: z.string(),
    state: taskState,
    message: z.string().optional(),
  }),
  /** A target reports a deployment of the current freight. */
  z.strictObject({
    target: z.string(),
    phase: z.enum(['Started', 'Succeeded', 'Failed']),
  }),
  /** Time passes. */
  z.strictObject({ after: duration }),
  /** Newer freight enters the stage. */
  z.strictObject({ freight: z.string() }),
  /** A user reruns a phase. */
  z.strictObject({ rerun: taskPhase }),
  /** A user aborts the run. */
  z.strictObject({ abort: z.string() }),
  /** The document's tasks change. */
  z.strictObject({ declare: z.record(z.string(), z.unknown()) }),
]);

export type StageEvent = z.output<typeof stageEventSchema>;

const ACTOR = 'user:default/vectors';

/**
 * Simulates a stage run after freight has entered the stage, with one
 * reconciliation pass per event.
 */
export class StageRunSimulation {
  #snapshot: PipelineSnapshot;
  #now = new Date(DEFAULT_NOW);
  #ids = 0;
  #wakeAt: string | null = null;
  /** Reasons for which user requests were rejected. */
  readonly refused: string[] = [];

  constructor(
    stage: Stage,
    private readonly redeclare: (changes: Record<string, unknown>) => Stage,
  ) {
    const [request] = stage.freight;
    const freight = readFreight(
      { id: 'f1', origin: request.origin },
      DEFAULT_NOW,
    );
    this.#snapshot = this.#apply(snapshotOf(pipelineOf([stage])), {
      freightCreated: [freight],
    });
    this.#enter(freight.id);
    this.#reconcile();
  }

  handle(event: StageEvent) {
    const changes = this.#changes(event);
    if (changes) {
      this.#snapshot = this.#apply(this.#snapshot, changes);
    }
    this.#reconcile();
  }

  /** The result for the case's initial freight. */
  result(): Record<string, unknown> {
    const run = this.#snapshot.runs.find(({ freight }) => freight === 'f1')!;
    const { deploy, verification, promotionTasks } = run;
    return {
      overall: run.state,
      states: { deploy, verification, promotionTasks },
      tasks: Object.fromEntries(
        this.#snapshot.tasks
          .filter(({ runId, round }) => runId === run.id && round === run.round)
          .map(({ name, state }) => [name, state]),
      ),
      verified: isVerifiedIn(this.#snapshot.freight[0].status, run.stage),
      refused: this.refused.length > 0,
      wakeAt: this.#wakeAt,
    };
  }

  #changes(event: StageEvent): Partial<UntypedPassChanges> | undefined {
    const snapshot = this.#snapshot;
    const now = this.#now;
    const run = this.#run();
    const at = now.toISOString();
    if ('task' in event) {
      const { state, message } = event;
      const task = snapshot.tasks.find(
        ({ name, runId, round, ...rest }) =>
          name === event.task &&
          runId === run.id &&
          round === run.round &&
          isUnfinished(rest),
      );
      if (!task) {
        throw new Error(`Task ${event.task} is not running.`);
      }
      return {
        tasksUpdated: [
          {
            id: task.id,
            state,
            ...(message !== undefined && { message }),
            ...(!isUnfinished(event) && { finishedAt: at }),
          },
        ],
      };
    }
    if ('target' in event) {
      return {
        targets: [
          {
            stage: run.stage,
            target: event.target,
            revision: run.freight,
            freight: run.freight,
            phase: event.phase,
            drift: false,
            at,
            receivedAt: at,
          },
        ],
      };
    }
    if ('after' in event) {
      this.#now = new Date(now.getTime() + event.after);
      return undefined;
    }
    if ('freight' in event) {
      const { origin } = snapshot.freight[0];
      const freight = readFreight({ id: event.freight, origin }, at);
      this.#snapshot = this.#apply(snapshot, { freightCreated: [freight] });
      this.#enter(freight.id);
      return undefined;
    }
    if ('rerun' in event) {
      const phase = event.rerun;
      const request = { snapshot, run, phase, actor: ACTOR, now };
      return this.#unlessRefused(canRerun(request).reason, () =>
        rerunRun(request),
      );
    }
    if ('abort' in event) {
      const request = { snapshot, run, actor: event.abort, now };
      return this.#unlessRefused(canAbort(request).reason, () =>
        abortRun(request),
      );
    }
    const stage = this.redeclare(event.declare);
    this.#snapshot = { ...snapshot, pipeline: pipelineOf([stage]) };
    return undefined;
  }

  #unlessRefused(
    reason: string | undefined,
    changes: () => Partial<UntypedPassChanges>,
  ): Partial<UntypedPassChanges> | undefined {
    if (reason === undefined) {
      return changes();
    }
    this.refused.push(reason);
    return undefined;
  }

  /** The run of the stage's current freight. */
  #run(): StageRun {
    const { runs, current } = this.#snapshot;
    return runs.find(run => current.some(entry => isRunOf(run, entry)))!;
  }

  #enter(freight: string) {
    const [stage] = this.#snapshot.pipeline.stages;
    this.#snapshot = this.#apply(this.#snapshot, {
      entered: [
        {
          stage: stage.name,
          origin: stage.freight[0].origin,
          freight,
          since: this.#now.toISOString(),
        },
      ],
    });
  }

  #reconcile() {
    const pass = planPass({
      snapshot: this.#snapshot,
      now: this.#now,
      newId: () => `id-${++this.#ids}`,
    });
    this.#snapshot = pass.snapshot;
    this.#wakeAt = pass.wakeAt;
  }

  #apply(
    snapshot: PipelineSnapshot,
    changes: Partial<UntypedPassChanges>,
  ): PipelineSnapshot {
    return applyToSnapshot(snapshot, { ...noChanges(), ...changes });
  }
}
