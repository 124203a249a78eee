import {
  argoCdDiagnosis,
  argoCdFacts,
  ArgoCdState,
  argoCdState,
  describeFailedHooks,
  Diagnosis,
  pickSet,
  unhealthyResources,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { findRollouts, Rollouts } from '../canaries/state';
import { digest } from '../gitops/healthCheck';
import { WatchedKind } from '../watch/ObjectIndex';
import { annotationOf } from '../watch/objects';
import { SeenWorkload } from '../workloads/pods';
import { listWorkloads, WorkloadList } from './workloads';
import {
  Application,
  APPLICATIONS,
  automationOf,
  isRefreshing,
  projectOf,
  revisionsOf,
} from './application';
import { AppliedSync, findAppliedSync, listSyncs } from './syncHistory';
import { WindowSubject } from './syncWindows';

/** The part of an Application that the watch caches. */
export interface ApplicationState extends ArgoCdState {
  /** The previous status may be kept until the sync ends. */
  provisional?: boolean;
  diagnosis?: Diagnosis;
  /** The value of `promotions.target`. */
  target?: string;
  isOutOfSync?: boolean;
  /** See the `diagnosis` of a target's report. */
  hooks?: 'failed' | 'skipped';
  /**
   * Whether a requested comparison is pending. Set only while the state is
   * undecided, because every change of the state causes a probe.
   */
  isRefreshing?: boolean;
  /** Set while the automated sync has not started to deploy a new revision. */
  unsynced?: WindowSubject;
  applied?: AppliedSync;
  /** The images that the workloads have now. Only Argo CD's API provides them. */
  images?: string[];
  workloadList?: WorkloadList;
  /** Set by a probe, from `workloadList`. */
  workloads?: SeenWorkload[];
  /** Whether a workload is known to have another image than its last sync gave it. */
  isEdited?: boolean;
  rollouts?: Rollouts;
  /** The unhealthy resources that Argo CD names. */
  unhealthy?: Array<{ kind: string; images: string[] }>;
}

export const WATCHED_APPLICATIONS: WatchedKind<ApplicationState> = {
  kind: APPLICATIONS,
  stateOf: applicationState,
  // The state changes with the images even where it does not list them, because
  // every sync changes the time at which the workloads were applied.
  listsImages: true,
  computeDigest,
};

/** Covers all but the fields that each comparison changes. */
function computeDigest(application: Application): string | undefined {
  const { resourceVersion, generation, managedFields, ...metadata } =
    application.metadata as Record<string, unknown>;
  const { reconciledAt, sync: compared, ...status } = application.status ?? {};
  const { revision, revisions, ...sync } = compared ?? {};
  // In any other situation, the state can depend on the time of the comparison.
  const isSettled =
    compared?.status === 'Synced' &&
    status.health?.status === 'Healthy' &&
    (reconciledAt ?? '') > (status.operationState?.finishedAt ?? '');
  return isSettled
    ? digest(
        JSON.stringify({
          ...application,
          metadata,
          status: { ...status, sync },
        }),
      )
    : undefined;
}

export function applicationState(
  application: Application,
  facts = argoCdFacts(application),
): ApplicationState {
  if (application.metadata.deletionTimestamp) {
    return {
      status: 'False',
      reason: 'Deleting',
      description: 'is being deleted.',
    };
  }
  const state = argoCdState(facts);
  const { status } = application;
  const applied = findAppliedSync(application);
  const results = status?.operationState?.syncResult?.resources ?? [];
  const changes = listSyncs(application);
  return {
    ...state,
    diagnosis: pickSet({
      ...argoCdDiagnosis(facts, state),
      changes: changes.length > 0 && changes,
    }),
    target: annotationOf(application, 'target'),
    provisional: state.reason === 'Syncing' && facts.health !== 'Degraded',
    ...(describeFailedHooks(facts) && { hooks: 'failed' }),
    ...(facts.partial && { hooks: 'skipped' }),
    isOutOfSync: facts.sync === 'OutOfSync',
    isRefreshing: Boolean(state.undecidedUntil) && isRefreshing(application),
    unsynced: unsyncedSubject(application, applied),
    applied,
    workloadList: listWorkloads(
      application,
      facts,
      isBehind(application, applied),
    ),
    rollouts: findRollouts(application, facts, state.reason),
    unhealthy: unhealthyResources(facts).map(({ kind, name }) => ({
      kind,
      images:
        results.find(item => item.kind === kind && item.name === name)
          ?.images ?? [],
    })),
  };
}

function unsyncedSubject(application: Application, applied?: AppliedSync) {
  const { metadata, spec, operation, status } = application;
  return automationOf(application) &&
    !operation &&
    status?.sync?.status === 'OutOfSync' &&
    isBehind(application, applied)
    ? {
        name: metadata.name,
        project: projectOf(application),
        destination: spec?.destination,
        controllerNamespace: status.controllerNamespace,
      }
    : undefined;
}

/** Whether Argo CD has compared a revision that it has not applied. */
function isBehind({ status }: Application, applied?: AppliedSync): boolean {
  return !isDeepStrictEqual(revisionsOf(status?.sync), applied?.revisions);
}
