import {
  Store,
  Engine,
  PipelineAccess,
  ReportResolver,
  WorkRef,
  TrainCoordinator,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  IncomingDeployment,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { ADA, CLUSTER } from './actors';

const LEASE_MS = 20_000;
const MAX_PASSES = 20;

type Outcome = 'Succeeded' | 'Failed';

/** Engine operations of users, workers, the queue and senders. */
export function engineActions(parts: {
  id: string;
  store: Store;
  access: PipelineAccess;
  engine: Engine;
  reports: ReportResolver;
  now: () => Date;
  /** Moves the manual clock, so that records have distinct timestamps. */
  tick: () => void;
}) {
  const { id, store, engine, now, tick } = parts;

  const createFreight = async (version: string) => {
    tick();
    const { freight } = await engine.createFreight(
      id,
      { artifacts: [{ kind: 'generic', name: 'app', version }] },
      ADA,
    );
    return freight;
  };

  const finishWork = async (
    work: WorkRef,
    phase: Outcome = 'Succeeded',
    message?: string,
  ) => {
    const lease = await store.claimWork(work, 'worker', now(), LEASE_MS);
    if (!lease) {
      throw new Error(`Cannot lease ${work.kind} ${work.id}.`);
    }
    await (lease.kind === 'task'
      ? engine.finishTask(lease, phase, message)
      : engine.finishPromotion(lease.promotion, lease.fence, phase));
  };

  const sendEvent = (
    event: Pick<
      IncomingDeployment,
      'id' | 'stage' | 'target' | 'revision' | 'phase' | 'message'
    >,
  ) =>
    parts.reports.accept(
      { ...event, at: now().toISOString(), pipeline: id },
      CLUSTER,
    );

  return {
    /** Creates freight with one generic artifact. */
    createFreight,

    /** Like `createFreight`, but returns only the ID. */
    freight: async (version: string) => (await createFreight(version)).id,

    /** Creates freight of that version and promotes it as Ada. */
    promote: async (version: string, stage = 'dev'): Promise<Promotion> => {
      const freight = await createFreight(version);
      const { promotion } = await engine.createPromotion(
        id,
        { stage, freight: freight.id },
        ADA,
      );
      return promotion!;
    },

    /** Ends a promotion or task without running its steps. */
    finishWork,

    /** Ends the one running promotion of the stage without running its steps. */
    finish: async (stage: string, phase?: Outcome, pipelineId = id) => {
      tick();
      const { items } = await store.listPromotions({
        pipelineId,
        stage,
        phase: 'Running',
        limit: 10,
      });
      if (items.length !== 1) {
        throw new Error(
          `Expected one running promotion in ${stage}, found ${items.length}.`,
        );
      }
      await finishWork({ kind: 'promotion', id: items[0].id }, phase);
    },

    /** Reconciles due pipelines, like the queue, until none is due. */
    settle: async () => {
      for (let passes = 0; passes < MAX_PASSES; passes++) {
        const due = await store.duePipelines(now(), 100);
        const trains = await store.dueTrains(100);
        if (due.length + trains.length === 0) {
          return;
        }
        for (const trainId of trains) {
          await new TrainCoordinator(parts.access).run(trainId);
        }
        for (const pipelineId of due) {
          await engine.reconcile(pipelineId);
        }
      }
      throw new Error(`A pipeline is still due after ${MAX_PASSES} passes.`);
    },

    /** Sends a deployment event for the target named like the stage, and reconciles. */
    event: async (
      eventId: string,
      stage: string,
      revision: string,
      phase: IncomingDeployment['phase'] = 'Succeeded',
    ) => {
      tick();
      const outcome = await sendEvent({
        id: eventId,
        stage,
        target: stage,
        revision,
        phase,
      });
      await engine.reconcile(id);
      return outcome;
    },

    /** Sends a deployment event for a target of `dev`, for a worker to reconcile. */
    reportDeployment: async (
      target: string,
      revision: string,
      phase: IncomingDeployment['phase'],
      message?: string,
    ) => {
      const eventId = `${target} ${revision} ${phase} ${now().toISOString()}`;
      await sendEvent({
        id: eventId,
        stage: 'dev',
        target,
        revision,
        phase,
        message,
      });
    },

    /** Reports a condition of `dev` as a monitoring plugin. */
    reportCondition: async (
      type: string,
      status: string,
      target?: string,
      details?: { reason: string; message: string },
    ) => {
      await engine.reportCondition(
        id,
        'dev',
        type,
        { status, target, ...details },
        { ref: 'plugin:monitoring', kind: 'service' },
      );
    },
  };
}
