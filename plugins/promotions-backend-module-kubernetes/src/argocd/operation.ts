import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  expectedWaitOf,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  argoCdFacts,
  argoCdState,
  describeFailedHooks,
  isSyncOutage,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { controllerText } from '../watch/objects';
import {
  Application,
  hasRunningHook,
  HYDRATE,
  Initiated,
  isRefreshing,
  isRunning,
  OperationState,
  REFRESH,
  revisionsOf,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import { emptyMessage, inspect, needsInspection, pruningOf } from './inspect';
import { describePin } from './pin';
import { reminder, REMINDER_INTERVAL_MS } from './reminder';
import {
  isSyncingPromoted,
  isSyncingReplaced,
  termination,
} from './termination';
import { findReset, hasUpdates, updatedSpec } from './update';

/** Covers a comparison that overlaps a hydration, and a mirror that lags. */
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
});

export type Attempt = z.output<typeof attemptSchema>;

export type Progress =
  | { status: 'Succeeded'; revisions: string[] }
  | { status: 'Failed'; message: string; isUntouched?: boolean }
  | {
      status: 'Running';
      message: string;
      attempt: Attempt;
      patch?: object;
      waitingFor?: StepRecord['waitingFor'];
      /** Whether Argo CD is deploying the step's version, and waits for nothing else. */
      isRollingOut?: boolean;
    };

/**
 * Decides the next action for syncing an Application once. If the revision
 * matters: refresh, inspect the comparison, then sync those revisions.
 */
export async function nextAction(
  application: Application,
  context: SyncContext,
  last: Attempt | undefined,
): Promise<Progress> {
  const { metadata, operation, status = {} } = application;
  const state = status.operationState;
  const { pendingSince = Date.now(), ...attempt }: Attempt = last ?? {
    refreshes: 0,
    previousSync: operation ? undefined : state?.finishedAt,
  };
  const running = (subject: string, detail?: string) => ({
    status: 'Running' as const,
    message: `Waiting for ${subject}. ${controllerText(detail)}`.trim(),
    attempt,
  });
  const pending = (subject: string) => ({
    ...running(subject),
    attempt: { ...attempt, pendingSince },
    ...(Date.now() - pendingSince >= REMINDER_INTERVAL_MS && {
      patch: { metadata: { annotations: reminder() } },
    }),
  });
  const syncing = `Argo CD to sync ${metadata.name}`;
  const backOff = (cause?: string) =>
    Date.now() - pendingSince < OUTAGE_RETRY_MS
      ? { ...running(syncing, cause), attempt: { ...attempt, pendingSince } }
      : undefined;
  const { sources } = context.config;
  const ended =
    isOwn(state?.operation, context) && !isRunning(state) ? state : undefined;
  // Another sync may have followed before this step polled again.
  const done = status.history?.find(entry => isOwn(entry, context));
  const wasUpdated =
    ended ||
    done ||
    isOwn(operation, context) ||
    (attempt.refreshes > 0 && needsInspection(application, context));
  const reset = sources && wasUpdated && findReset(application, sources);
  if (reset) {
    return failed(reset);
  }
  if (ended && !hasFailedByOutage(ended)) {
    return outcomeOf(ended, application, context);
  }
  if (done) {
    return { status: 'Succeeded', revisions: revisionsOf(done) };
  }
  if (operation) {
    const subject = isOwn(operation, context)
      ? syncing
      : `another operation on ${metadata.name} to finish`;
    const patch =
      !isOwn(operation, context) &&
      (await isSyncingReplaced(application, context)) &&
      termination(application);
    if (patch && hasRunningHook(application)) {
      return running(
        `a hook of the replaced version on ${metadata.name} to finish`,
        'To stop the hook, terminate the sync in Argo CD.',
      );
    }
    if (patch) {
      return { ...running('the sync of the replaced version to stop'), patch };
    }
    if (!isRunning(state)) {
      return pending(subject);
    }
    const isRetrying = RETRYING.test(state?.message ?? '');
    const isDown =
      isRetrying && hasFailedByOutage({ ...state, phase: 'Failed' });
    if (isOwn(operation, context) && isRetrying) {
      const message = controllerText(syncFailure(application, state?.message));
      return { status: 'Running', message, attempt, isRollingOut: !isDown };
    }
    const { reason } = argoCdState(argoCdFacts(application));
    const waitingFor = expectedWaitOf(reason);
    const progress =
      waitingFor === 'window'
        ? running(`the sync window of ${metadata.name} to open`)
        : running(
            waitingFor
              ? `the paused rollout of ${metadata.name} to be resumed`
              : subject,
            state?.message,
          );
    const isRollingOut =
      !waitingFor &&
      !isDown &&
      (isOwn(operation, context) ||
        (await isSyncingPromoted(application, context)));
    return { ...progress, waitingFor, isRollingOut };
  }
  const postponed = ended && backOff(ended.message);
  if (postponed) {
    return postponed;
  }
  const pin = await describePin(application, context);
  if (pin) {
    return { status: 'Running', message: pin, attempt };
  }
  const spec = sources && updatedSpec(application, sources);
  if (!needsInspection(application, context)) {
    return {
      ...running(syncing),
      patch: { spec, ...syncRequest(application, context) },
    };
  }
  const comparing = `Argo CD to refresh ${metadata.name}`;
  const refresh = {
    ...running(comparing),
    attempt: { ...attempt, refreshes: attempt.refreshes + 1 },
    patch: { spec, metadata: { annotations: refreshRequest(application) } },
  };
  // A refresh that began earlier may not see the promoted commit.
  if (isRefreshing(application)) {
    return pending(comparing);
  }
  if (attempt.refreshes === 0) {
    return refresh;
  }
  const blocker = await inspect(application, context);
  if (blocker?.action === 'wait') {
    const { message, waitingFor } = blocker;
    return { ...running(syncing, message), waitingFor };
  }
  if (blocker?.action === 'retry') {
    // Argo CD caches repeated errors for an hour.
    const type = blocker.message.includes('(cached)') ? 'hard' : 'normal';
    return (
      backOff(blocker.message) ?? {
        ...running(syncing, blocker.message),
        patch: { metadata: { annotations: refreshRequest(application, type) } },
      }
    );
  }
  if (blocker) {
    return blocker.action === 'refresh' && attempt.refreshes < MAX_REFRESHES
      ? refresh
      : notSynced(application, blocker.message, !ended);
  }
  // The refresh also starts the automated sync. Repeating it would rerun hooks.
  if (
    state &&
    state.finishedAt !== attempt.previousSync &&
    !hasFailedByOutage(state) &&
    isEquivalent(state, application, context)
  ) {
    return outcomeOf(state, application, context);
  }
  return {
    ...running(syncing),
    patch: syncRequest(application, context, status.sync),
  };
}

/** Returns the patch that cancels the step's own sync, if there is one. */
export function cancellation(
  application: Application,
  context: SyncContext,
): object | undefined {
  return isOwn(application.operation, context)
    ? termination(application)
    : undefined;
}

function hasFailedByOutage({ phase, message, syncResult }: OperationState) {
  return isSyncOutage({ phase, message, results: syncResult?.resources });
}

function refreshRequest({ spec }: Application, type = 'normal') {
  return {
    [REFRESH]: type,
    ...(spec?.sourceHydrator && { [HYDRATE]: 'normal' }),
  };
}

/** @param compared - without it, Argo CD resolves the newest revisions */
function syncRequest(
  application: Application,
  context: SyncContext,
  compared?: NonNullable<Application['status']>['sync'],
) {
  const { syncOptions, retry } = application.spec?.syncPolicy ?? {};
  const {
    revision,
    revisions,
    comparedTo: { source, sources } = {},
  } = compared ?? {};
  return {
    operation: {
      initiatedBy: {
        username: initiator(context),
        // Sync windows with `manualSync` exempt only manual syncs.
        automated: context.promotion?.trigger !== 'person',
      },
      sync: {
        prune: pruningOf(application, context).prune,
        syncOptions,
        ...(revisions?.length ? { revisions, sources } : { revision, source }),
      },
      // With `refresh`, a retry would sync a revision that was not inspected.
      retry: retry && compared ? { ...retry, refresh: false } : retry,
    },
    status: { operationState: null },
  };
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
): Progress {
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
): Progress {
  return {
    ...failed(`${metadata.name} was not synced: ${reason}`),
    isUntouched,
  };
}

function failed(message: string) {
  return { status: 'Failed' as const, message: controllerText(message) };
}

function initiator({ idempotencyKey }: SyncContext): string {
  return `promotions/${idempotencyKey}`;
}

/** Returns the ID of the promotion whose step has this user name, if any. */
export function promotionOfInitiator(username = ''): string | undefined {
  return /^promotions\/([^/]+)\//.exec(username)?.[1];
}

function isOwn(operation: Initiated | undefined, context: SyncContext) {
  return operation?.initiatedBy?.username === initiator(context);
}
