import {
  ArgoCdFacts,
  ConditionReport,
} from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { controllerText } from '../watch/objects';
import {
  Application,
  hasFailed,
  isRunning,
  OperationState,
  revisionsOf,
} from './application';

type Status = NonNullable<Application['status']>;

/** What an Application says of its health and, where that can be trusted, of what it runs. */
export interface ApplicationState {
  report: ConditionReport;
  facts?: ArgoCdFacts;
}

const STATUS_OF_HEALTH: Record<string, string | undefined> = {
  Healthy: 'True',
  Degraded: 'False',
  Missing: 'False',
};

const UNCOMPARED = ['ComparisonError', 'InvalidSpecError', 'UnknownError'];

export function applicationState({
  metadata,
  operation: requested,
  status = {},
}: Application): ApplicationState {
  const says = (value: string, reason: string, text: string) => ({
    status: value,
    reason,
    message: controllerText(`Application ${metadata.name} ${text}`).trim(),
  });
  if (metadata.deletionTimestamp) {
    return { report: says('False', 'Deleting', 'is being deleted.') };
  }
  const operation = lastSync(status);
  const facts = factsOf(status, operation);
  const { message = '' } = operation ?? {};
  if (
    requested ||
    isRunning(operation) ||
    isAssessedBefore(status, operation)
  ) {
    return {
      report: {
        ...says('Unknown', 'Syncing', `is being synced. ${message}`),
        provisional: facts.health !== 'Degraded',
      },
      facts: isRunning(operation) ? facts : undefined,
    };
  }
  if (hasFailed(operation)) {
    return {
      report: says('False', 'SyncFailed', `failed to sync: ${message}`),
      facts,
    };
  }
  const error = status.conditions?.find(({ type }) =>
    UNCOMPARED.includes(type),
  );
  if (error) {
    return {
      report: says(
        'Unknown',
        error.type,
        `cannot be compared with its source: ${error.message}`,
      ),
    };
  }
  const { health, sync } = facts;
  return health
    ? {
        report: says(
          STATUS_OF_HEALTH[health] ?? 'Unknown',
          health,
          `is ${health} and ${sync}.`,
        ),
        // What a commit adds is missing until it is synced, which is no failure of the one before.
        facts: health === 'Missing' && sync !== 'Synced' ? undefined : facts,
      }
    : {
        report: says('Unknown', 'Pending', 'has not been seen by Argo CD yet.'),
      };
}

/** The last operation, if it tells what runs. */
function lastSync({ operationState: state, sync }: Status) {
  const { dryRun, resources = [] } = state?.operation?.sync ?? {};
  // After a revert there is nothing to sync, so no operation replaces the failed
  // one. But a hook that failed after all was applied is not mended by any commit.
  const isOutdated =
    hasFailed(state) &&
    sync?.status === 'Synced' &&
    !isDeepStrictEqual(revisionsOf(sync), revisionsOf(state?.syncResult)) &&
    !hasFailedAfterwards(state);
  return dryRun || resources.length > 0 || isOutdated ? undefined : state;
}

function hasFailedAfterwards(state?: OperationState) {
  return state?.syncResult?.resources?.some(
    ({ hookType, hookPhase }) =>
      hookType === 'PostSync' && hasFailed({ phase: hookPhase }),
  );
}

/** Syncs and health have a loop each: the health may still be that of the version before. */
function isAssessedBefore(
  { reconciledAt = '', sync }: Status,
  state?: OperationState,
) {
  const { phase, finishedAt = '' } = state ?? {};
  // Times are whole seconds, and a quick sync ends in that of the comparison which began it.
  return (
    phase === 'Succeeded' &&
    (sync?.status === 'Synced'
      ? reconciledAt < finishedAt
      : reconciledAt <= finishedAt)
  );
}

function factsOf(
  { sync, health, summary }: Status,
  state?: OperationState,
): ArgoCdFacts {
  // A commit that changes no manifest is Synced without any operation.
  const isCompared =
    sync?.status === 'Synced' && !isRunning(state) && !hasFailed(state);
  return {
    phase: state?.phase,
    sync: sync?.status,
    health: health?.status,
    revisions: revisionsOf(isCompared ? sync : state?.syncResult),
    images: summary?.images,
  };
}
