import {
  argoCdDiagnosis,
  argoCdFacts,
  ArgoCdState,
  argoCdState,
  Diagnosis,
  unhealthyResources,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { isDeepStrictEqual } from 'node:util';
import { WatchedKind } from '../watch/ObjectIndex';
import { annotationOf } from '../watch/objects';
import {
  Application,
  APPLICATIONS,
  automationOf,
  isRefreshing,
  OperationState,
  Revisions,
  revisionsOf,
  Source,
  Sources,
  sourcesOf,
} from './application';
import { WindowSubject } from './syncWindows';

/** The part of an Application that the watch caches. */
export interface ApplicationState extends ArgoCdState {
  /** The previous status may be kept until the sync ends. */
  provisional?: boolean;
  diagnosis?: Diagnosis;
  /** The value of `promotions.target`. */
  target?: string;
  isOutOfSync?: boolean;
  /**
   * Whether a requested comparison is pending. Set only while the state is
   * undecided, because every change of the state causes a probe.
   */
  isRefreshing?: boolean;
  /** Set while the automated sync has not started to deploy a new revision. */
  unsynced?: WindowSubject;
  applied?: AppliedSync;
  /** The last successful sync that differs from it. Set only while it fails. */
  previous?: AppliedSync;
  /** The user who started the sync that followed `previous`. */
  changedBy?: string;
  /** When that sync started. */
  changedAt?: string;
  /** Whether that sync deployed nothing of its revision. */
  isUnchanged?: boolean;
  /** The unhealthy resources that Argo CD names. */
  unhealthy?: Array<{ kind: string; images: string[] }>;
}

export interface AppliedSync {
  revisions: string[];
  sources: Source[];
  /** Set if the revision is the hydrated form of this commit. */
  drySHA?: string;
}

export const WATCHED_APPLICATIONS: WatchedKind<ApplicationState> = {
  kind: APPLICATIONS,
  stateOf: applicationState,
  // Every sync also changes the time at which the workloads were applied.
  listsImages: true,
};

export function applicationState(application: Application): ApplicationState {
  if (application.metadata.deletionTimestamp) {
    return {
      status: 'False',
      reason: 'Deleting',
      description: 'is being deleted.',
    };
  }
  const facts = argoCdFacts(application);
  const state = argoCdState(facts);
  const { status } = application;
  const applied = lastApplied(application);
  const results = status?.operationState?.syncResult?.resources ?? [];
  const diagnosis = argoCdDiagnosis(facts, state);
  const isFailing =
    state.status === 'False' || diagnosis?.health === 'notReady';
  return {
    ...state,
    diagnosis,
    target: annotationOf(application, 'target'),
    provisional: state.reason === 'Syncing' && facts.health !== 'Degraded',
    isOutOfSync: facts.sync === 'OutOfSync',
    isRefreshing: Boolean(state.undecidedUntil) && isRefreshing(application),
    unsynced: unsyncedSubject(application, applied),
    applied,
    ...(isFailing && lastChangeOf(application, applied)),
    unhealthy: unhealthyResources(facts).map(({ kind, name }) => ({
      kind,
      images:
        results.find(item => item.kind === kind && item.name === name)
          ?.images ?? [],
    })),
  };
}

function lastChangeOf({ status = {} }: Application, applied?: AppliedSync) {
  const { history = [], operationState } = status;
  const syncs = history.map(entry => summaryOf(entry, status));
  const index = syncs.findLastIndex(it => !isDeepStrictEqual(it, applied));
  const entry = history.at(index + 1);
  const change = entry ?? operationState?.operation;
  return {
    previous: syncs[index],
    changedBy: change?.initiatedBy?.username,
    changedAt: entry ? entry.deployStartedAt : operationState?.startedAt,
    // Only the last operation has results, and it may have repeated the change.
    isUnchanged:
      index + 2 >= history.length && changedNothing(operationState, entry),
  };
}

/**
 * A manual or self-healing sync takes the head of the branch, even if that commit
 * is about something else.
 *
 * @param entry - the history entry of the change, which a partial sync lacks
 */
function changedNothing(state: OperationState | undefined, entry?: object) {
  if (state?.operation?.sync?.resources?.length) {
    return !entry;
  }
  const results =
    state?.syncResult?.resources?.filter(it => !it.hookType) ?? [];
  // The messages are the output of `kubectl apply`.
  return (
    results.length > 0 &&
    results.every(it => it.message?.endsWith(' unchanged'))
  );
}

function unsyncedSubject(application: Application, applied?: AppliedSync) {
  const { metadata, spec, operation, status } = application;
  const { project = 'default', destination } = spec ?? {};
  return automationOf(application) &&
    !operation &&
    status?.sync?.status === 'OutOfSync' &&
    !isDeepStrictEqual(revisionsOf(status.sync), applied?.revisions)
    ? {
        name: metadata.name,
        project,
        destination,
        controllerNamespace: status.controllerNamespace,
      }
    : undefined;
}

function lastApplied({ status = {} }: Application) {
  const { phase, operation, syncResult } = status.operationState ?? {};
  // A sync that fails in a later wave or hook has still changed the cluster.
  const hasApplied =
    !operation?.sync?.dryRun &&
    (phase === 'Succeeded' ||
      syncResult?.resources?.some(
        resource => !resource.hookType && resource.status === 'Synced',
      ));
  const sync = hasApplied ? syncResult : status.history?.at(-1);
  return sync && summaryOf(sync, status);
}

function summaryOf(
  sync: Revisions & Sources,
  status: NonNullable<Application['status']>,
): AppliedSync {
  const revisions = revisionsOf(sync);
  const { drySHA, hydratedSHA } =
    status.sourceHydrator?.lastSuccessfulOperation ?? {};
  return {
    revisions,
    // Inline Helm values can be large.
    sources: sourcesOf(sync).map(
      ({ repoURL, chart, targetRevision, kustomize, helm }) => ({
        repoURL,
        chart,
        targetRevision,
        kustomize: kustomize && { images: kustomize.images },
        helm: helm && { parameters: helm.parameters },
      }),
    ),
    drySHA: revisions[0] === hydratedSHA ? drySHA : undefined,
  };
}
