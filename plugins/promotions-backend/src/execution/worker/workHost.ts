import { LoggerService } from '@backstage/backend-plugin-api';
import {
  DocumentReach,
  FreightChanges,
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import {
  whyRulesAreMissing,
  isPublished,
  isRollbackPromotion,
  StoredDesiredState,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { Outbounds } from '../../outbound';
import { ownWrites } from '../../database/changeLog/writes';
import { Environments } from '../../outbound/environments/Environments';
import {
  DeclaredPipeline,
  Store,
  WorkFacts,
  WorkLease,
  WorkRef,
} from '../../database/Store';
import { Engine } from '../../engine/createEngine';
import { Registry } from '../../engine/registry';
import { readFacts, withPinnedInputs } from '../../engine/work/facts';
import { PushGuard, UnreadableChangeError } from '../desiredState/PushGuard';
import { MovedItemError } from '../desiredState/namedFields';
import { VersionCheckError } from '../desiredState/VersionCheck';
import { secretNames } from '../stepContext/secrets';
import { writeUntilStored } from './writeUntilStored';
import { LeaseRenewer } from '../leases/LeaseRenewer';
import {
  findEarlierOutput,
  listPreviousOutputs,
  listUpstreamOutputs,
} from '../stepContext/earlierOutput';
import { LogSink } from '../logs/LogSink';
import { WorkEnd, WorkHost, WorkLimits } from '../session/session';
import {
  EarlierWorkStore,
  findEarlierWork,
} from '../pullRequests/staleRequests';
import { watchLanding } from './watchLanding';
import { watchesOf } from './watches';
import { Work, workOf } from '../../engine/work/work';

/** A step that waits reports the same conditions at every poll; warn only once. */
const warned = new Cache<true>();

/** The backend services that running work depends on. */
export interface WorkDependencies {
  store: Pick<
    Store,
    | 'appendLog'
    | 'listRuns'
    | 'markWroteToEnvironment'
    | 'readDeclared'
    | 'readDesiredStates'
    | 'readPromotionChanges'
    | 'readPromotedRevisions'
    | 'readSnapshot'
    | 'saveStepChanges'
    | 'readWatched'
    | 'readWorkFacts'
    | 'recordWork'
    | 'saveSteps'
    | 'wakeWork'
  > &
    EarlierWorkStore;
  engine: Pick<
    Engine,
    | 'finishPromotion'
    | 'finishTask'
    | 'readMergeBlockers'
    | 'reconcile'
    | 'reportFromStep'
    | 'reportAfterWork'
    | 'saveTaskProgress'
  >;
  registry: Pick<Registry, 'steps' | 'conditionSources'> &
    Partial<Pick<Registry, 'commitHistories'>>;
  /** Creates the outbound client of a step. */
  outboundFor: Outbounds['outboundFor'];
  /** Returns the granted addresses, for validating health checks. */
  reachFor(entity: Record<string, unknown>): DocumentReach;
  secretsFor: Outbounds['secretsFor'];
  /** Optional. Without it, a stage cannot leave its environment. */
  environments?(): Promise<Environments>;
  /** Optional. Without it, the desired state of stages stays unknown. */
  guard?: PushGuard;
  lookUpTag?: WorkHost['lookUpTag'];
  /** Returns the commits that a promotion ships. */
  shippedChanges?(promotionId: string): Promise<FreightChanges[]>;
  /** Called after steps of the pipeline are stored. */
  changed?(pipelineId: string): void;
  /** Runs an attempt in its own tracing span. */
  traced?<T>(
    work: Work,
    step: StepRecord,
    run: (trace: TraceContext | undefined) => Promise<T>,
  ): Promise<T>;
  /** Optional. Defaults to the built-in limits. */
  limits?: WorkLimits;
  now(): Date;
  logger: LoggerService;
  /** Absolute path. Must not be shared with other processes. */
  workDirBase: string;
  uiBaseUrl: string;
  /**
   * Time that a step has to clean up after its signal is aborted. Defaults to
   * 5,000.
   */
  graceMs?: number;
}

/** Creates the host for work whose lease this process owns. */
export function workHost(
  dependencies: WorkDependencies,
  parts: { work: Work; lease: WorkLease; renewer: LeaseRenewer; log: LogSink },
  draining: () => boolean,
): WorkHost {
  const { store, engine, registry, now, logger, traced, guard } = dependencies;
  const { work, lease, renewer, log } = parts;
  const holder = { ref: workOf(lease).ref, fence: lease.fence };
  const reporting = {
    ...holder,
    pipelineId: work.pipelineId,
    stage: work.plan.stage.name,
    freight: work.freight,
  };
  const retryOptions = { halt: renewer.signal, logger };
  // Grants apply to the entity as it is now, not as it was pinned.
  let current: WorkFacts | undefined;
  let { formerNames } = work.plan.stage;
  let attemptedOwnedWrite = false;
  const allowedSecrets = work.plan.keepsSecrets ? secretNames(work) : [];
  // A step must not fail because of the engine, such as when the database
  // restarts. The session ends instead. The step restarts as after a crash, once
  // the lease has expired.
  const endSession = (error: Error): never => {
    const isRefusal =
      error instanceof MovedItemError ||
      error instanceof UnreadableChangeError ||
      error instanceof VersionCheckError;
    if (!renewer.signal.aborted && !isRefusal) {
      logger.warn(`Interrupted ${work.ref.kind} ${work.ref.id}`, error);
      // Storing the cause on the step must not count as a completed write.
      attemptedOwnedWrite = false;
      renewer.halt('lost', error);
    }
    throw error;
  };
  const whyUndeclared = async (staysInEnvironment: boolean) => {
    const [stored = {}] = await writeUntilStored(
      () => store.readDeclared([work.pipelineId]),
      retryOptions,
    );
    const { name: stage, environment } = work.plan.stage;
    const known =
      staysInEnvironment && environment !== undefined
        ? await dependencies.environments?.()
        : undefined;
    const { pipeline: declared }: Partial<DeclaredPipeline> = stored;
    const pipeline =
      declared &&
      known?.assign(
        declared,
        (current ?? (await readFacts(store, work))).pipeline,
      ).pipeline;
    const cause = whyRulesAreMissing(
      { ...stored, ...(pipeline && { pipeline }) },
      {
        stage,
        environment: known && (known.find(environment)?.name ?? environment),
      },
      work.ref.kind,
    );
    if (cause) {
      // An earlier pass may have let the previous step finish.
      await engine.reconcile(work.pipelineId);
    }
    return cause;
  };
  const isLandingNews = watchLanding(work, registry.steps);
  return {
    now,
    runner: uses => registry.steps.get(uses),
    facts: async () => {
      current = await readFacts(store, work);
      if (formerNames) {
        const stored = await store.readWatched(work.pipelineId);
        formerNames = formerNames.filter(
          name => !stored?.pipeline.stages.some(it => it.name === name),
        );
      }
      return withPinnedInputs(current);
    },
    formerNames: () => formerNames,
    currentEntityRef: () => current?.pipeline.entityRef,
    outbound: (facts, beforeEffect, readOnly) => {
      const { entity, pipeline } = current ?? facts;
      return dependencies.outboundFor(entity, {
        for: { pipeline, planned: work.plan.stage, readOnly, allowedSecrets },
        beforeEffect,
        onOwnedWrite: () => {
          attemptedOwnedWrite = true;
        },
      });
    },
    histories: registry.commitHistories,
    wake: createWake(dependencies, work.ref),
    secrets: async readOnly => {
      const { entity, pipeline } = await readFacts(store, work);
      return dependencies.secretsFor(entity, {
        pipeline,
        planned: work.plan.stage,
        readOnly,
        allowedSecrets,
      });
    },
    watches: (facts, checks) =>
      watchesOf(checks, {
        sources: registry.conditionSources,
        reach: dependencies.reachFor((current ?? facts).entity),
        stage: work.plan.stage,
      }),
    saveSteps: async steps => {
      const isOwnedWrite = attemptedOwnedWrite && hasWritten(steps[0]);
      if (isOwnedWrite && work.ref.kind === 'promotion') {
        await writeUntilStored(
          () => store.markWroteToEnvironment(work.ref.id),
          retryOptions,
        );
      }
      attemptedOwnedWrite = false;
      await writeUntilStored(
        () => store.saveSteps(work.ref, lease.fence, steps),
        retryOptions,
      );
      if (isOwnedWrite || ownWrites(steps).length > 0) {
        await writeUntilStored(
          () =>
            store.recordWork(work.pipelineId, work.ref, now(), isOwnedWrite),
          retryOptions,
        );
      }
      if (work.ref.kind === 'promotion' && isLandingNews(steps)) {
        // The steps must not depend on this pass: the next one records the landing too.
        await engine.reconcile(work.pipelineId).catch(error => {
          dependencies.logger.warn('Failed to record a landing', error);
        });
      }
      dependencies.changed?.(work.pipelineId);
    },
    reportAfterWork: (step, conditions) =>
      engine.reportAfterWork(reporting, step.uses, conditions),
    report: async (step, conditions) => {
      const warnings = await writeUntilStored(
        () => engine.reportFromStep(reporting, step.uses, conditions),
        retryOptions,
      );
      for (const warning of warnings) {
        const key = `${work.ref.id} ${warning}`;
        if (!warned.get(key)) {
          warned.set(key, true);
          log.loggerFor(step, logger).warn(warning);
        }
      }
    },
    ...(work.ref.kind === 'promotion' && {
      shippedChanges: async () =>
        (await dependencies.shippedChanges?.(work.ref.id).catch(endSession)) ??
        [],
      mergeBlockers: () =>
        engine
          .readMergeBlockers(work.pipelineId, work.ref.id)
          .catch(endSession),
      isInGit: async () =>
        (await store.readDesiredStates(work.pipelineId).catch(endSession)).some(
          ({ stage, freight }) =>
            stage === work.plan.stage.name &&
            work.freight.some(id => freight.includes(id)),
        ),
      promotedRevisions: id =>
        store.readPromotedRevisions(id).catch(endSession),
      earlierOutput: step =>
        findEarlierOutput(store, work, step).catch(endSession),
      upstreamOutputs: step =>
        listUpstreamOutputs(store, work, step).catch(endSession),
      previousOutputs: step =>
        listPreviousOutputs(store, work, step).catch(endSession),
      committedFiles: {
        read: async () =>
          (await store.readPromotionChanges(work.ref.id)).committed,
        save: changes =>
          writeUntilStored(
            () => store.saveStepChanges(work.ref.id, lease.fence, changes),
            retryOptions,
          ),
      },
    }),
    ...(!(
      lease.kind === 'promotion' && isRollbackPromotion(lease.promotion)
    ) && { whyUndeclared }),
    ...(lease.kind === 'task' && {
      saveProgress: progress => engine.saveTaskProgress(lease, progress),
    }),
    finish: async end => {
      const written =
        lease.kind === 'promotion'
          ? await guard?.afterSteps(work, now(), end)
          : [];
      await finish(engine, lease, end, written);
    },
    guard: guard && {
      beforePush: (...args) => guard.beforePush(...args).catch(endSession),
      beforeMerge: (...args) => guard.beforeMerge(...args).catch(endSession),
      beforeUpdate: (...args) => guard.beforeUpdate(...args).catch(endSession),
      holdsVersions: (...args) =>
        guard.holdsVersions(...args).catch(endSession),
    },
    lookUpTag: dependencies.lookUpTag,
    checkAbort: async () => {
      await renewer.check();
      await renewer.confirm();
    },
    beforeEffect: despiteAbort =>
      despiteAbort ? renewer.confirmHeld() : renewer.confirm(),
    holder,
    earlierWork: {
      find: async (origins, isCandidate) =>
        current?.mayHaveOpenRequests
          ? findEarlierWork(store, work, origins, isCandidate)
          : [],
      hostFor: earlier =>
        workHost(
          dependencies,
          {
            ...parts,
            work: earlier,
            log: createLogSink(dependencies, earlier),
          },
          draining,
        ),
    },
    ...(traced && {
      traced: (step, run) => traced(work, step, run),
    }),
    limits: dependencies.limits,
    log,
    halt: renewer.signal,
    draining,
    workDirBase: dependencies.workDirBase,
    uiBaseUrl: dependencies.uiBaseUrl,
    logger,
    graceMs: dependencies.graceMs,
  };
}

/** A separate function, so that a watch which keeps it does not retain the session. */
function createWake({ store, logger }: WorkDependencies, ref: WorkRef) {
  return () =>
    store
      .wakeWork(ref)
      .catch(error =>
        logger.warn(
          `Failed to wake ${ref.kind} ${ref.id}; it will poll`,
          error,
        ),
      );
}

/** A step that failed, or found nothing to change, has not written. */
function hasWritten({ state, left, consecutiveErrors }: StepRecord): boolean {
  return (
    (state === 'Succeeded' || (state === 'Running' && !consecutiveErrors)) &&
    (!left || writesOf([{ left }]).some(isPublished))
  );
}

/** Creates the sink for the step logs of the work. */
export function createLogSink(
  { store, now, logger, limits }: WorkDependencies,
  { ref }: Work,
): LogSink {
  return new LogSink({
    append: lines => store.appendLog(ref, lines),
    now,
    logger,
    limits,
  });
}

async function finish(
  engine: WorkDependencies['engine'],
  lease: WorkLease,
  {
    phase,
    message,
    cause,
    healthChecks,
    desiredState,
    rollout,
    measurements,
  }: WorkEnd,
  written: StoredDesiredState[] | undefined,
): Promise<void> {
  if (lease.kind === 'promotion') {
    const { promotion, fence } = lease;
    await engine.finishPromotion(promotion, fence, phase, {
      message,
      cause,
      healthChecks,
      desiredState,
      written,
      rollout,
    });
  } else {
    await engine.finishTask(
      lease,
      phase,
      message,
      healthChecks,
      measurements,
      cause,
    );
  }
}
