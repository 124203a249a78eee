import { rolloutState } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  StepResult,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  EngineWithdrawal,
  PushContext,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { ClusterError, retryWhileUnavailable } from '../cluster';
import { PreflightContext } from '../gitops/preflight';
import { assertOwnedByStage, findUnassigned } from '../watch/objects';
import { describeUnreadChange } from './unreadChange';
import { WATCHED_POLL_MS } from '../watch/Watches';
import {
  Application,
  automationOf,
  hasRunningHook,
  isRefreshing,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import { buildHealthChecks, updateRevision } from './healthCheck';
import { findReceipt } from './initiator';
import {
  attemptSchema,
  cancellation,
  nextAction,
  SyncProgress,
} from './operation';
import { REMINDER_INTERVAL_MS } from './reminder';
import { ApplicationRequest } from './requests';
import { assertMatches, findMismatch, Selection } from './selection';
import { isSyncingPromoted, termination } from './termination';
import { Applications, ArgoCdTransport, FindTransport } from './transport';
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
  findTransport: FindTransport,
  context: SyncContext,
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
          syncAll(findTransport, context, () => {
            isUpdated = true;
          }),
        { revisions: [], ...context.lastOutput, rollout: 'pending' },
      ),
    );
  } catch (error) {
    if (!isUpdated || !(error instanceof Error)) {
      throw error;
    }
    // The step has already changed an Application's sources. Return the error
    // as a result, because only a result can report that change.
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
  findTransport: FindTransport,
  context: SyncContext,
  { isSuperseded }: EngineWithdrawal,
) {
  const kind = toWriteKind(context.config);
  const transport = await findTransport(context.config.cluster, kind);
  if (transport.findWriteRefusal?.(kind)) {
    return;
  }
  const stop = async (application: Application) => {
    // A newer promotion may replace this one only while no hook runs, because
    // terminating the sync kills the hook. One may have started since that check.
    if (isSuperseded && hasRunningHook(application)) {
      return {};
    }
    const own = cancellation(application, context);
    if (own || !(await isSyncingPromoted(application, context))) {
      return { request: own };
    }
    await assertWritable(application, context);
    return { request: termination(application) };
  };
  for (let check = 0; check < MAX_STOP_CHECKS; check++) {
    const { client, applications } = await select(transport, context);
    let isSettled = true;
    for (const selected of applications) {
      const { application, request } = await change(client, selected, stop);
      if (request || (automationOf(application) && isRefreshing(application))) {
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
  findTransport: FindTransport,
  context: SyncContext,
  onUpdated: () => void,
): Promise<Result> {
  const { config } = context;
  const transport = await findWriter(findTransport, config);
  transport.cancelWake(context);
  const { client, applications } = await select(transport, context);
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
      client,
      selected,
      async current => {
        if (current !== selected) {
          await assertAllowed(current);
        }
        const move = await nextAction(current, context, attempts[name], client);
        const request = move.status === 'Running' ? move.request : undefined;
        return { progress: move, request };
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
      const receipt =
        progress.request?.kind === 'sync' && findReceipt(application, context);
      attempts[name] = { ...progress.attempt, ...(receipt && { receipt }) };
      waiting.push(progress);
      const isWatched = await transport.wakeOnChange(context, application);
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
function findWatchedDelay({ attempt: { pendingSince }, request }: Waiting) {
  if (pendingSince === undefined) {
    // After a request, poll soon: that poll starts the timer for a reminder, in case
    // Argo CD does not react.
    return request ? POLL_MS : WATCHED_POLL_MS;
  }
  const untilReminder = pendingSince + REMINDER_INTERVAL_MS - Date.now();
  return untilReminder > 0 ? untilReminder : WATCHED_POLL_MS;
}

/** Checks that the selected Applications exist, and that the stage may change them. */
export async function preflight(
  findTransport: FindTransport,
  context: PreflightContext<SyncContext['config']>,
) {
  const { config } = context;
  const transport = await findWriter(findTransport, config);
  const { applications } = await select(transport, context);
  const problem =
    findMismatch(config, applications.length) ??
    applications
      .map(
        it =>
          findUnassigned('Application', it, context) ??
          (config.sources && findUpdateRefusal(it)),
      )
      .find(Boolean);
  for (const application of problem ? [] : applications) {
    const { name } = application.metadata;
    const place = { ...config, name, selector: undefined };
    const client = await transport.connect(context, place);
    await client.assertSyncable(application);
  }
  if (problem) {
    return { objectProblem: problem };
  }
  // With `sources`, the step itself points the Application at the change.
  const pushes = (!config.sources && context.declaredPushes?.()) || [];
  // Several Applications, or several pushes, can each have a part of the change.
  const unread = applications.flatMap(application =>
    pushes.map(push => describeUnreadChange(application, push)),
  );
  return unread.length > 0 && unread.every(Boolean)
    ? { fileDoubt: unread[0] }
    : undefined;
}

/** @throws TerminalError if the cluster's transport cannot run the step */
async function findWriter(
  findTransport: FindTransport,
  config: SyncContext['config'],
) {
  const transport = await findTransport(config.cluster, toWriteKind(config));
  const refusal = transport.findWriteRefusal?.(toWriteKind(config));
  if (refusal) {
    throw new TerminalError(refusal);
  }
  return transport;
}

function toWriteKind({ sources }: SyncContext['config']) {
  return sources ? 'update' : 'sync';
}

async function select(
  transport: ArgoCdTransport,
  context: PreflightContext<Selection>,
) {
  const { name, selector } = context.config;
  const client = await transport.connect(context, context.config);
  const found = name ? [await client.get(name)] : await client.list(selector);
  const applications = found.flatMap(item =>
    item && !item.metadata.deletionTimestamp ? [item] : [],
  );
  return { client, applications };
}

/** Performs the request that `decide` returns, and decides again after a conflict. */
async function change<T extends { request?: ApplicationRequest }>(
  client: Applications,
  first: Application,
  decide: (application: Application) => Promise<T>,
): Promise<T & { application: Application }> {
  let application: Application | undefined = first;
  for (let conflicts = 0; ; conflicts++) {
    const { name }: Application['metadata'] = application.metadata;
    const decision = await decide(application);
    const { request } = decision;
    try {
      return {
        ...decision,
        application: request
          ? await client.perform(application, request)
          : application,
      };
    } catch (error) {
      const isConflict = error instanceof ClusterError && error.status === 409;
      application =
        isConflict && conflicts < MAX_CONFLICTS
          ? await client.get(name)
          : undefined;
      if (!application) {
        throw error;
      }
    }
  }
}
