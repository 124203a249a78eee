import {
  Application,
  automationOf,
  HYDRATE,
  isRunning,
  REFRESH,
  revisionsOf,
} from './application';
import { reminder } from './reminder';
import { ApplicationRequest, SyncRequest } from './requests';
import { isBlockedByWindow } from './termination';

type Patch = Partial<Record<keyof Application, object | null>>;

/** Returns the merge patch that performs a request through Kubernetes. */
export function toPatch(
  application: Application,
  request: ApplicationRequest,
): Patch {
  switch (request.kind) {
    case 'refresh': {
      const annotations = {
        [REFRESH]: request.type,
        ...(application.spec?.sourceHydrator && { [HYDRATE]: 'normal' }),
      };
      return { spec: request.spec, metadata: { annotations } };
    }
    case 'remind':
      return { metadata: { annotations: reminder() } };
    case 'sync':
      return toSyncPatch(application, request);
    default:
      return toTerminationPatch(application);
  }
}

function toSyncPatch(application: Application, request: SyncRequest): Patch {
  const { initiator, automated, prune, retry, compared = {}, spec } = request;
  const {
    revision,
    revisions,
    comparedTo: { source, sources } = {},
  } = compared;
  return {
    spec,
    operation: {
      initiatedBy: { username: initiator, automated },
      sync: {
        prune,
        syncOptions: application.spec?.syncPolicy?.syncOptions,
        ...(revisions?.length ? { revisions, sources } : { revision, source }),
      },
      retry,
    },
    status: { operationState: null },
  };
}

function toTerminationPatch(application: Application): Patch {
  const { operation, spec = {}, status } = application;
  const state = status?.operationState;
  if (isRunning(state) && !isBlockedByWindow(state)) {
    return { status: { operationState: { phase: 'Terminating' } } };
  }
  if (!automationOf(application)) {
    return {
      operation: null,
      ...(isRunning(state) && { status: { operationState: null } }),
    };
  }
  // Record the operation as failed. If it were only removed, automated sync would restart it.
  const { revision = '', revisions } =
    [operation?.sync, status?.sync].find(item => revisionsOf(item).length) ??
    {};
  const { source, sources } = spec;
  const now = new Date().toISOString().replace(/\.\d+/, '');
  const operationState = {
    phase: 'Failed',
    message: 'Operation terminated',
    operation,
    startedAt: now,
    finishedAt: now,
    syncResult: { revision, revisions, source, sources, resources: null },
  };
  return { operation: null, status: { operationState } };
}
