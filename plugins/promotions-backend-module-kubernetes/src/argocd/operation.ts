import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  expectedWaitOf,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  argoCdFacts,
  argoCdState,
  describeFailedHooks,
  isSyncOutage,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { controllerText } from '../watch/objects';
import {
  Application,
  hasRunningHook,
  isRefreshing,
  isRunning,
  OperationState,
  revisionsOf,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import {
  findOwnHistoryEntry,
  initiator,
  isOwn,
  receiptSchema,
} from './initiator';
import {
  emptyMessage,
  describeWrongHead,
  inspect,
  needsInspection,
  pruningOf,
} from './inspect';
import { describePin } from './pin';
import { REMINDER_INTERVAL_MS } from './reminder';
import { ApplicationRequest, SyncRequest } from './requests';
import {
  isSyncingPromoted,
  isSyncingReplaced,
  termination,
} from './termination';
import { SyncLimits } from './transport';
import { findReset, hasUpdates, updatedSpec } from './update';

/**
 * Maximum number of refreshes while the comparison lacks the promoted change. One may not
 * be enough if it overlaps a hydration, or if Argo CD reads from a mirror that lags.
 */
const MAX_REFRESHES = 5;

/** Delay before a request is repeated during an outage. */
const OUTAGE_RETRY_MS = 10_000;

/** Argo CD appends this to the error while it waits to retry a sync. */
const RETRYING = /Retrying attempt #\d+/;

/** Per-Application state that the step stores between polls. */
export const attemptSchema = z.object({
  refreshes: z.number(),
  /** `finishedAt` of the sync that had ended before the step began. */
  previousSync: z.string().optional(),
  /** Epoch milliseconds since which a request has been unanswered or postponed. */
  pendingSince: z.number().optional(),
  /** Whether the step is postponing its sync until a window opens. */
  isPostponed: z.boolean().optional(),
  receipt: receiptSchema.optional(),
});

export type SyncAttempt = z.output<typeof attemptSchema>;

export type SyncProgress =
  | { status: 'Succeeded'; revisions: string[] }
  | { status: 'Failed'; message: string; isUntouched?: boolean }
  | {
      status: 'Running';
      message: string;
      attempt: SyncAttempt;
      request?: ApplicationRequest;
      waitingFor?: StepRecord['waitingFor'];
      /** Whether Argo CD is deploying the step's version, and waits for nothing else. */
      isRollingOut?: boolean;
    };

/** One poll of an Application by the step. */
interface SyncPoll {
  application: Application;
  context: SyncContext;
  /** The stored state without `pendingSince`, so that a result resets that timer by default. */
  attempt: SyncAttempt;
  pendingSince: number;
  limits: SyncLimits;
}

/**
 * Decides the next action for syncing an Application once. If the revision
 * matters: refresh, inspect the comparison, then sync those revisions.
 */
export async function nextAction(
  application: Application,
  context: SyncContext,
  last: SyncAttempt | undefined,
  limits: SyncLimits = {},
): Promise<SyncProgress> {
  const progress = await decide({
    ...startPoll(application, context, last),
    limits,
  });
  const problem =
    limits.syncsHead &&
    progress.status === 'Succeeded' &&
    (await describeWrongHead(application, context, progress.revisions));
  return problem ? failed(problem) : progress;
}

async function decide(poll: SyncPoll): Promise<SyncProgress> {
  const { application, context } = poll;
  const reset = findUndoneUpdate(poll);
  if (reset) {
    return failed(reset);
  }
  const ended = findOwnEndedSync(poll);
  if (ended && !hasFailedByOutage(ended)) {
    return outcomeOf(ended, application, context);
  }
  // `operationState` has only the latest sync. If another one followed before this
  // poll, the history shows that the step's own sync succeeded.
  const succeeded = findOwnHistoryEntry(poll);
  if (succeeded) {
    return { status: 'Succeeded', revisions: revisionsOf(succeeded) };
  }
  if (application.operation) {
    return isOwn(application.operation, context)
      ? awaitOwnSync(poll)
      : awaitOtherOperation(poll);
  }
  if (ended && isBackingOff(poll)) {
    return backOff(poll, ended.message);
  }
  const pin = await describePin(application, context);
  if (pin) {
    return { status: 'Running', message: pin, attempt: poll.attempt };
  }
  if (!needsInspection(application, context)) {
    return requestSync(poll, { spec: specPatch(poll) });
  }
  // Let a running refresh end first. It may have begun before the promotion's push.
  if (isRefreshing(application)) {
    return awaitPickup(poll, refreshSubject(application));
  }
  return poll.attempt.refreshes === 0
    ? requestRefresh(poll)
    : syncIfReady(poll);
}

function startPoll(
  application: Application,
  context: SyncContext,
  last: SyncAttempt | undefined,
) {
  const { operation, status } = application;
  const { pendingSince = Date.now(), ...attempt }: SyncAttempt = last ?? {
    refreshes: 0,
    previousSync: operation ? undefined : status?.operationState?.finishedAt,
  };
  return { application, context, attempt, pendingSince };
}

function findOwnEndedSync({ application, context }: SyncPoll) {
  const state = application.status?.operationState;
  return isOwn(state?.operation, context) && !isRunning(state)
    ? state
    : undefined;
}

/**
 * Returns a message if the step has changed the Application's sources and they
 * have been changed back, for example by an ApplicationSet.
 */
function findUndoneUpdate(poll: SyncPoll): string | undefined {
  const { application, context, attempt } = poll;
  const { sources } = context.config;
  // The step sends the update together with its first refresh or sync.
  const hasSentUpdate =
    findOwnEndedSync(poll) ||
    findOwnHistoryEntry(poll) ||
    isOwn(application.operation, context) ||
    (attempt.refreshes > 0 && needsInspection(application, context));
  return sources && hasSentUpdate ? findReset(application, sources) : undefined;
}

function awaitOwnSync(poll: SyncPoll): SyncProgress {
  const { application, attempt } = poll;
  const state = application.status?.operationState;
  if (!isRunning(state)) {
    return awaitPickup(poll, syncSubject(application));
  }
  if (isRetrying(state)) {
    const message = controllerText(syncFailure(application, state?.message));
    const isRollingOut = !isRetryingAfterOutage(state);
    return { status: 'Running', message, attempt, isRollingOut };
  }
  const wait = describeOperation(poll, syncSubject(application));
  return { ...wait, isRollingOut: !wait.waitingFor };
}

async function awaitOtherOperation(poll: SyncPoll): Promise<SyncProgress> {
  const { application, context } = poll;
  const { name } = application.metadata;
  // A sync of the version that this promotion replaces may never end, so stop it.
  const request =
    (await isSyncingReplaced(application, context)) && termination(application);
  if (request && hasRunningHook(application)) {
    // Terminating the sync would kill the hook, which may be a migration.
    return waitFor(
      poll,
      `a hook of the replaced version on ${name} to finish`,
      'To stop the hook, terminate the sync in Argo CD.',
    );
  }
  if (request) {
    const subject = 'the sync of the replaced version to stop';
    return { ...waitFor(poll, subject), request };
  }
  const subject = `another operation on ${name} to finish`;
  const state = application.status?.operationState;
  if (!isRunning(state)) {
    return awaitPickup(poll, subject);
  }
  const wait = describeOperation(poll, subject);
  // An automated sync may already be deploying the promoted commit.
  const isRollingOut =
    !wait.waitingFor &&
    !isRetryingAfterOutage(state) &&
    (await isSyncingPromoted(application, context));
  return { ...wait, isRollingOut };
}

/** Says what a running operation waits for. */
function describeOperation(poll: SyncPoll, subject: string) {
  const { metadata, status } = poll.application;
  const { reason } = argoCdState(argoCdFacts(poll.application));
  const waitingFor = expectedWaitOf(reason);
  if (waitingFor === 'window') {
    return awaitWindow(poll);
  }
  const awaited = waitingFor
    ? `the paused rollout of ${metadata.name} to continue`
    : subject;
  const detail = status?.operationState?.message;
  return { ...waitFor(poll, awaited, detail), waitingFor };
}

/** Inspects the refreshed comparison, and requests the sync if it has the promoted change. */
async function syncIfReady(poll: SyncPoll): Promise<SyncProgress> {
  const { application, context, attempt } = poll;
  const blocker = await inspect(application, context);
  if (blocker?.action === 'wait') {
    const { message, waitingFor } = blocker;
    return { ...awaitSync(poll, message), waitingFor };
  }
  if (blocker?.action === 'retry') {
    return retryComparison(poll, blocker.message);
  }
  if (blocker?.action === 'refresh' && attempt.refreshes < MAX_REFRESHES) {
    return requestRefresh(poll);
  }
  if (blocker) {
    const isUntouched = !findOwnEndedSync(poll);
    return notSynced(application, blocker.message, isUntouched);
  }
  // With automated sync, the refresh has started a sync as well. If that was the
  // one that the step would request, use its result. A second one would rerun hooks.
  const state = application.status?.operationState;
  if (
    state &&
    state.finishedAt !== attempt.previousSync &&
    !hasFailedByOutage(state) &&
    isEquivalent(state, application, context)
  ) {
    return outcomeOf(state, application, context);
  }
  return requestSync(poll, { compared: application.status?.sync });
}

async function requestSync(
  poll: SyncPoll,
  details: Pick<SyncRequest, 'compared' | 'spec'>,
): Promise<SyncProgress> {
  const { application, context, limits } = poll;
  const { retry } = application.spec?.syncPolicy ?? {};
  const request: SyncRequest = {
    ...details,
    kind: 'sync',
    initiator: initiator(context),
    automated: context.promotion?.trigger !== 'person',
    prune: pruningOf(application, context).prune,
    // With `refresh`, a retry would sync a revision that was not inspected.
    retry: retry && details.compared ? { ...retry, refresh: false } : retry,
  };
  const { isPostponed, ...attempt } = poll.attempt;
  if (await limits.mustAwaitWindow?.(application, request)) {
    return { ...awaitWindow(poll), attempt: { ...attempt, isPostponed: true } };
  }
  // The branch may have moved during the wait, so inspect it again.
  return isPostponed && details.compared
    ? requestRefresh({ ...poll, attempt })
    : { ...awaitSync(poll), attempt, request };
}

function awaitWindow(poll: SyncPoll) {
  const subject = `the sync window of ${poll.application.metadata.name} to open`;
  return { ...waitFor(poll, subject), waitingFor: 'window' as const };
}

function retryComparison(poll: SyncPoll, error: string): SyncProgress {
  if (isBackingOff(poll)) {
    return backOff(poll, error);
  }
  // Argo CD caches a repeated error for an hour. Only a hard refresh bypasses that.
  const type = error.includes('(cached)') ? 'hard' : 'normal';
  return { ...awaitSync(poll, error), request: { kind: 'refresh', type } };
}

function requestRefresh(poll: SyncPoll): SyncProgress {
  const { application, attempt } = poll;
  return {
    ...waitFor(poll, refreshSubject(application)),
    attempt: { ...attempt, refreshes: attempt.refreshes + 1 },
    request: { kind: 'refresh', type: 'normal', spec: specPatch(poll) },
  };
}

function specPatch({ application, context: { config } }: SyncPoll) {
  return config.sources && updatedSpec(application, config.sources);
}

function syncSubject({ metadata }: Application): string {
  return `Argo CD to sync ${metadata.name}`;
}

function refreshSubject({ metadata }: Application): string {
  return `Argo CD to refresh ${metadata.name}`;
}

function waitFor({ attempt }: SyncPoll, subject: string, detail?: string) {
  return {
    status: 'Running' as const,
    message: `Waiting for ${subject}. ${controllerText(detail)}`.trim(),
    attempt,
  };
}

function awaitSync(poll: SyncPoll, detail?: string) {
  return waitFor(poll, syncSubject(poll.application), detail);
}

/** Waits for Argo CD to begin with a request, and reminds it if that takes long. */
function awaitPickup(poll: SyncPoll, subject: string): SyncProgress {
  const { attempt, pendingSince } = poll;
  return {
    ...waitFor(poll, subject),
    attempt: { ...attempt, pendingSince },
    ...(Date.now() - pendingSince >= REMINDER_INTERVAL_MS && {
      request: { kind: 'remind' },
    }),
  };
}

function isBackingOff({ pendingSince }: SyncPoll): boolean {
  return Date.now() - pendingSince < OUTAGE_RETRY_MS;
}

function backOff(poll: SyncPoll, cause: string | undefined): SyncProgress {
  const { attempt, pendingSince } = poll;
  return { ...awaitSync(poll, cause), attempt: { ...attempt, pendingSince } };
}

function isRetrying(state: OperationState | undefined): boolean {
  return RETRYING.test(state?.message ?? '');
}

function isRetryingAfterOutage(state: OperationState | undefined): boolean {
  return isRetrying(state) && hasFailedByOutage({ ...state, phase: 'Failed' });
}

/** Returns the request that cancels the step's own sync, if there is one. */
export function cancellation(
  application: Application,
  context: SyncContext,
): ApplicationRequest | undefined {
  return isOwn(application.operation, context)
    ? termination(application)
    : undefined;
}

function hasFailedByOutage({ phase, message, syncResult }: OperationState) {
  return isSyncOutage({ phase, message, results: syncResult?.resources });
}

/** Whether a finished operation was the sync that the step would request. */
function isEquivalent(
  { operation, syncResult }: OperationState,
  application: Application,
  context: SyncContext,
): boolean {
  const { dryRun, resources, prune = false } = operation?.sync ?? {};
  return (
    !dryRun &&
    !resources?.length &&
    (prune || !pruningOf(application, context).prune) &&
    hasUpdates(sourcesOf(syncResult), context.config.sources ?? []) &&
    isDeepStrictEqual(
      revisionsOf(syncResult),
      revisionsOf(application.status?.sync),
    )
  );
}

function outcomeOf(
  { phase, message, operation, syncResult }: OperationState,
  application: Application,
  context: SyncContext,
): SyncProgress {
  const { name } = application.metadata;
  if (phase !== 'Succeeded') {
    return message?.startsWith('ComparisonError') &&
      !syncResult?.resources?.length
      ? notSynced(application, message)
      : failed(syncFailure(application, message));
  }
  const revisions = revisionsOf(syncResult);
  // Without pruning, an empty source syncs and the old version keeps running.
  const results = syncResult?.resources?.filter(item => !item.hookType) ?? [];
  const wasEmpty =
    results.length > 0 &&
    results.every(({ status }) => status === 'PruneSkipped') &&
    !operation?.sync?.syncOptions?.includes('ApplyOutOfSyncOnly=true');
  return wasEmpty && !pruningOf(application, context).allowEmpty
    ? failed(`Nothing was applied to ${name}: ${emptyMessage(revisions)}`)
    : { status: 'Succeeded', revisions };
}

function syncFailure(application: Application, reason = ''): string {
  const hooks = describeFailedHooks(argoCdFacts(application));
  const cause = hooks ? `${sentence(reason)}${hooks}` : reason;
  return `The sync of ${application.metadata.name} failed: ${cause}`;
}

function notSynced(
  { metadata }: Application,
  reason: string,
  isUntouched = true,
): SyncProgress {
  return {
    ...failed(`${metadata.name} was not synced: ${reason}`),
    isUntouched,
  };
}

function failed(message: string) {
  return { status: 'Failed' as const, message: controllerText(message) };
}
