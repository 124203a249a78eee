import { rolloutState } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  isTerminal,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import {
  EngineWithdrawal,
  PushContext,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import {
  Cluster,
  ClusterError,
  Clusters,
  retryWhileUnavailable,
} from '../cluster';
import { PreflightContext } from '../gitops/preflight';
import { assertOwnedByStage, findUnassigned } from '../watch/objects';
import { WATCHED_POLL_MS, Watches } from '../watch/Watches';
import {
  Application,
  APPLICATIONS,
  automationOf,
  hasRunningHook,
  isRefreshing,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import { buildHealthChecks, updateRevision } from './healthCheck';
import {
  attemptSchema,
  cancellation,
  nextAction,
  SyncProgress,
} from './operation';
import { REMINDER_INTERVAL_MS } from './reminder';
import { WATCHED_APPLICATIONS } from './state';
import { assertMatches, findMismatch, Selection } from './selection';
import { isSyncingPromoted, termination } from './termination';
import { findUpdateRefusal, hasUpdates, updatedSpec } from './update';

export const syncOutput = z.object({
  revisions: z
    .array(z.string())
    .describe('Synced revisions, one for each source'),
  rollout: rolloutState.optional(),
  isHookRunning: z
    .boolean()
    .optional()
    .describe(
      'Set while a hook runs, so that no other promotion replaces this one',
    ),
  /** Progress of each Application while the step runs. */
  attempts: z.record(z.string(), attemptSchema).optional(),
});

type Result = StepResult<z.output<typeof syncOutput>>;

type Waiting = Extract<SyncProgress, { status: 'Running' }>;

const POLL_MS = 2_000;
const MAX_CONFLICTS = 5;
const STOP_CHECK_MS = 500;
const MAX_STOP_CHECKS = 20;

/** Syncs each selected Application exactly once, across retries and workers. */
export async function sync(
  clusters: Clusters,
  context: SyncContext,
  watches?: Watches,
): Promise<Result> {
  let isUpdated = false;
  const withPublished = (result: Result): Result =>
    isUpdated
      ? { ...result, left: [{ revision: updateRevision(context) }] }
      : result;
  try {
    return withPublished(
      await retryWhileUnavailable<z.output<typeof syncOutput>>(
        context,
        () =>
          syncAll(clusters, context, watches, () => {
            isUpdated = true;
          }),
        { revisions: [], ...context.lastOutput, rollout: 'pending' },
      ),
    );
  } catch (error) {
    if (!isUpdated || !(error instanceof Error)) {
      throw error;
    }
    // A thrown error could not report that the desired state has changed.
    const { message } = error;
    return withPublished({
      status: 'Errored',
      message,
      terminal: isTerminal(error),
    });
  }
}

/**
 * Stops the syncs of the step's version. Checks again afterwards, because Argo CD
 * can overwrite the request, and a refresh can start an automated sync.
 */
export async function stopSync(
  clusters: Clusters,
  context: SyncContext,
  { isSuperseded }: EngineWithdrawal,
) {
  const stop = async (application: Application) => {
    // A newer promotion may replace this one only while no hook runs, because
    // terminating the sync kills the hook. One may have started since that check.
    if (isSuperseded && hasRunningHook(application)) {
      return {};
    }
    const own = cancellation(application, context);
    if (own || !(await isSyncingPromoted(application, context))) {
      return { patch: own };
    }
    await assertWritable(application, context);
    return { patch: termination(application) };
  };
  for (let check = 0; check < MAX_STOP_CHECKS; check++) {
    const { cluster, applications } = await select(clusters, context);
    let isSettled = true;
    for (const selected of applications) {
      const { application, patch } = await change(cluster, selected, stop);
      if (patch || (automationOf(application) && isRefreshing(application))) {
        isSettled = false;
      }
    }
    if (isSettled) {
      return;
    }
    await sleep(STOP_CHECK_MS, undefined, { signal: context.signal });
  }
}

async function assertWritable(application: Application, context: SyncContext) {
  const { cluster, namespace } = context.config;
  const place = { cluster, namespace, name: application.metadata.name };
  await context.outbound.cluster?.(place, { write: true });
  assertOwnedByStage('Application', application, context);
}

/** @param onUpdated - called once an Application has the step's source changes */
async function syncAll(
  clusters: Clusters,
  context: SyncContext,
  watches: Watches | undefined,
  onUpdated: () => void,
): Promise<Result> {
  const { config } = context;
  watches?.cancelWake(context);
  const { cluster, applications } = await select(clusters, context);
  assertMatches(config, applications.length);
  const assertAllowed = async (application: Application) => {
    await assertWritable(application, context);
    if (config.sources) {
      await (context as PushContext).beforeUpdate?.({
        name: `Application ${application.metadata.name}`,
        before: sourcesOf(application.spec),
        after: sourcesOf(updatedSpec(application, config.sources)),
      });
    }
  };
  // Authorize all matching Applications first, so that a refusal leaves none changed.
  for (const application of applications) {
    await assertAllowed(application);
  }
  const attempts = {
    ...syncOutput.safeParse(context.lastOutput).data?.attempts,
  };
  const waiting: Waiting[] = [];
  const delays: number[] = [];
  let isHookRunning = false;
  const synced: Array<{ application: Application; revisions: string[] }> = [];
  for (const selected of applications) {
    const { name } = selected.metadata;
    const { application, progress } = await change(
      cluster,
      selected,
      async current => {
        if (current !== selected) {
          await assertAllowed(current);
        }
        const move = await nextAction(current, context, attempts[name]);
        const patch = move.status === 'Running' ? move.patch : undefined;
        return { progress: move, patch };
      },
    );
    if (
      config.sources &&
      hasUpdates(sourcesOf(application.spec), config.sources)
    ) {
      onUpdated();
    }
    if (progress.status === 'Failed') {
      const { isUntouched, ...failure } = progress;
      // An empty list records that the step has deployed nothing.
      const left = isUntouched && applications.length === 1 && { left: [] };
      const rollout = isUntouched ? undefined : 'failed';
      return {
        ...failure,
        ...left,
        output: { revisions: [], rollout },
        terminal: true,
      };
    }
    if (progress.status === 'Running') {
      attempts[name] = progress.attempt;
      waiting.push(progress);
      const isWatched = await watches?.wakeOnChange(
        context,
        WATCHED_APPLICATIONS,
        application,
      );
      delays.push(isWatched ? findWatchedDelay(progress) : POLL_MS);
      isHookRunning ||= hasRunningHook(application);
    } else {
      synced.push({ application, revisions: progress.revisions });
    }
  }
  if (waiting.length > 0) {
    const waits = waiting.map(({ waitingFor }) => waitingFor);
    return {
      status: 'Running',
      message: waiting.map(({ message }) => message).join(' '),
      // An expected wait, such as for a sync window, suspends the progress deadline.
      // Report one only if every Application has one, because another may be stuck.
      waitingFor: waits.every(Boolean) ? waits[0] : undefined,
      output: {
        revisions: [],
        rollout: waiting.some(it => it.isRollingOut) ? 'running' : 'pending',
        attempts,
        ...(isHookRunning && { isHookRunning }),
      },
      retryAfterMs: Math.min(...delays),
    };
  }
  return {
    status: 'Succeeded',
    message: `Synced ${synced
      .map(
        ({ application, revisions }) =>
          `${application.metadata.name} to ${revisions.join(' and ')}`,
      )
      .join(', ')}.`,
    output: { revisions: synced.flatMap(({ revisions }) => revisions) },
    healthChecks:
      config.healthCheck === false
        ? undefined
        : buildHealthChecks(synced, context),
  };
}

/** Returns when to poll an Application that does not change in the meantime. */
function findWatchedDelay({ attempt: { pendingSince }, patch }: Waiting) {
  if (pendingSince === undefined) {
    // After a patch, poll soon: that poll starts the timer for a reminder, in case
    // Argo CD does not react.
    return patch ? POLL_MS : WATCHED_POLL_MS;
  }
  const untilReminder = pendingSince + REMINDER_INTERVAL_MS - Date.now();
  return untilReminder > 0 ? untilReminder : WATCHED_POLL_MS;
}

/** Checks that the selected Applications exist, and that the stage may change them. */
export async function preflight(
  clusters: Clusters,
  context: PreflightContext<SyncContext['config']>,
) {
  const { config } = context;
  const { applications } = await select(clusters, context);
  const problem =
    findMismatch(config, applications.length) ??
    applications
      .map(
        it =>
          findUnassigned('Application', it, context) ??
          (config.sources && findUpdateRefusal(it)),
      )
      .find(Boolean);
  for (const { metadata } of problem ? [] : applications) {
    const { name } = metadata;
    const place = { ...config, name, selector: undefined };
    const cluster = await clusters.connect(context, place);
    await cluster.assertPatchable(APPLICATIONS, name);
  }
  return problem;
}

async function select(
  clusters: Clusters,
  context: PreflightContext<Selection>,
) {
  const { name, selector } = context.config;
  const cluster = await clusters.connect(context, context.config);
  const found = name
    ? [await cluster.get<Application>(APPLICATIONS, name)]
    : (
        await cluster.list<Application>(APPLICATIONS, {
          labelSelector: selector,
        })
      ).items;
  const applications = found.flatMap(item =>
    item && !item.metadata.deletionTimestamp ? [item] : [],
  );
  return { cluster, applications };
}

/** Applies the patch that `decide` returns, and decides again after a conflict. */
async function change<T extends { patch?: { metadata?: object } }>(
  cluster: Cluster,
  first: Application,
  decide: (application: Application) => Promise<T>,
): Promise<T & { application: Application }> {
  let application: Application | undefined = first;
  for (let conflicts = 0; ; conflicts++) {
    const { name, resourceVersion }: Application['metadata'] =
      application.metadata;
    const decision = await decide(application);
    const { patch } = decision;
    try {
      return {
        ...decision,
        application: patch
          ? await cluster.patch<Application>(APPLICATIONS, name, {
              ...patch,
              metadata: { ...patch.metadata, resourceVersion },
            })
          : application,
      };
    } catch (error) {
      const isConflict = error instanceof ClusterError && error.status === 409;
      application =
        isConflict && conflicts < MAX_CONFLICTS
          ? await cluster.get<Application>(APPLICATIONS, name)
          : undefined;
      if (!application) {
        throw error;
      }
    }
  }
}
