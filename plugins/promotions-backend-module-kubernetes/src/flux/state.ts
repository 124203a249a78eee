import {
  MAX_APPLIED_CHANGES,
  OTHER_CHANGE,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import {
  BEFORE_APPLY,
  describeFluxCause,
  fluxCommand,
  FluxMeaning,
  FluxReading,
  listUnready,
  namesOwnResource,
  pickSet,
  readFluxStatus,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { WatchedKind } from '../watch/ObjectIndex';
import { controllerText, sharedWith } from '../watch/objects';
import {
  describeUncheckedCanary,
  FluxInventory,
  readInventory,
} from './workloads';
import { identifyAttempt, isReconciling } from './attempts';
import {
  currentCondition,
  DeployingKind,
  findOwner,
  FLUX_KINDS,
  FluxObject,
  isStalled,
} from './objects';

/**
 * Matches the Helm values that can hold a version. Other values may be secrets,
 * and are neither cached nor reported.
 */
export const VERSION_IN_VALUES = /^values\.([\w-]+\.)*(tag|version|digest)$/;

/** The health of a Kustomization or HelmRelease, and its last deployment. */
export interface FluxState {
  report: ConditionReport;
  /** Its revisions are keyed by the values of `revisionFrom`. */
  deployed?: FluxReading['deployment'];
  /** The revisions whose manifests are in the cluster, ready or not. */
  applied?: Record<string, string>;
  /** The revision that a Kustomization has applied, while it waits for the workloads. */
  checking?: string;
  /** Set if a later revision failed before it changed anything, so the healthy one still runs. */
  isUntouched?: boolean;
  /** It also deploys other components, which can cause its failures. */
  isShared?: boolean;
  /** See `identifyAttempt`. */
  attempt?: string;
  /** The kind, namespace and name of the source of a Kustomization. */
  source?: string;
  /** The values in the `spec` of a Kustomization that look like versions. */
  variables?: string[];
  /** The Kustomization that applies it. */
  parent?: { namespace: string; name: string };
  inventory?: FluxInventory;
}

/** Other outcomes say nothing about the running workload. */
const STATUS: Partial<Record<FluxMeaning, string>> = {
  succeeded: 'True',
  unhealthy: 'False',
};

const SHARED_NOTE =
  'It is shared, so this may be the workload of another component.';

export function watchedFlux(kind: DeployingKind): WatchedKind<FluxState> {
  return {
    kind: FLUX_KINDS[kind],
    stateOf: it => ({
      ...fluxState(kind, it),
      inventory: readInventory(kind, it),
    }),
  };
}

export function fluxState(kind: DeployingKind, object: FluxObject): FluxState {
  const label = `${kind} ${object.metadata.name}`;
  if (object.metadata.deletionTimestamp) {
    return {
      report: {
        status: 'False',
        reason: 'Deleting',
        message: `${label} is being deleted.`,
      },
    };
  }
  if (object.spec?.suspend) {
    const resume = fluxCommand('resume', { ...object.metadata, kind });
    return {
      report: {
        status: 'Unknown',
        reason: 'Suspended',
        message: `${label} is suspended, so Flux neither deploys nor checks it until somebody runs \`${resume}\`.`,
      },
    };
  }
  const reading = currentReading(kind, object);
  if (!reading) {
    return {
      report: {
        status: 'Unknown',
        reason: 'Pending',
        message: `Flux has not reconciled the last change of ${label} yet.`,
        provisional: true,
      },
    };
  }
  const { deployment, applied, unhealthy } = reading;
  const values = Object.fromEntries(versionsIn(object.spec?.values, 'values'));
  const { sourceRef } = object.spec ?? {};
  const retryCommand =
    kind === 'HelmRelease' &&
    deployment?.phase === 'Failed' &&
    fluxCommand('reset', { ...object.metadata, kind });
  return {
    report: buildReport(kind, object, reading),
    deployed: deployment && {
      ...deployment,
      ...(retryCommand && {
        diagnosis: { ...deployment.diagnosis, retryCommand },
      }),
      revisions: {
        ...deployment.revisions,
        ...(!(deployment.phase === 'Failed' && runsItsValues(object)) &&
          values),
      },
    },
    applied: applied && { ...applied, ...values },
    checking: reading.isChecking
      ? object.status?.lastAttemptedRevision
      : undefined,
    isUntouched:
      deployment?.phase === 'Failed' &&
      !unhealthy &&
      BEFORE_APPLY.includes(reading.reason),
    isShared: sharedWith(object).length > 0,
    attempt: identifyAttempt(object),
    source:
      sourceRef &&
      [
        sourceRef.kind,
        sourceRef.namespace || object.metadata.namespace,
        sourceRef.name,
      ].join('/'),
    parent: findOwner(object),
    variables: listVersionVariables(object),
  };
}

function buildReport(
  kind: DeployingKind,
  object: FluxObject,
  reading: FluxReading,
): ConditionReport {
  const { meaning, unhealthy, deployment, isChecking, changes = [] } = reading;
  // Keep reporting the failure while Flux checks the workloads again. That hardly
  // delays a recovery, because the check ends within seconds once they are ready.
  const isRechecking =
    kind === 'Kustomization' && unhealthy && isReconciling(object);
  const cause = isRechecking ? unhealthy : reading;
  const resources = unhealthy ? listUnready(unhealthy) : [];
  const status = STATUS[cause.meaning] ?? 'Unknown';
  const health = (
    [
      unhealthy && 'unhealthy',
      isChecking && 'notReady',
      deployment?.diagnosis?.restored && 'healthy',
    ] as const
  ).find(Boolean);
  const next = unhealthy ? describeNextCheck(kind, object) : '';
  const label = `${kind} ${object.metadata.name}`;
  const paths = object.spec?.path && { paths: [object.spec.path] };
  return {
    status,
    reason: cause.reason,
    // Flux's own message names the commit, which changes with every push.
    message:
      status === 'True' && kind === 'Kustomization'
        ? `${label} is ready.`
        : `${label}: ${controllerText(describeFluxCause(cause))}${next}`,
    diagnosis: pickSet({
      health: status === 'Unknown' && health,
      changes:
        changes.length > 0 &&
        changes.slice(-MAX_APPLIED_CHANGES).map(it => ({ ...it, ...paths })),
      notApplied: deployment?.phase === 'Failed' && !deployment.applied,
      resources: resources.length > 0 && resources,
      unchecked:
        describeUnchecked(kind, object) ?? describeUncheckedCanary(object),
    }),
    // Flux reconciles at each interval, which must not interrupt a period of health.
    provisional: meaning === 'progressing' || meaning === 'transient',
  };
}

/** Pods can recover long before Flux notices it. */
function describeNextCheck(kind: DeployingKind, object: FluxObject): string {
  if (isStalled(object)) {
    return ' Flux has no retries left, and does not check again.';
  }
  const { interval, retryInterval = interval } = object.spec ?? {};
  return kind === 'Kustomization' && retryInterval
    ? ` Flux checks it every ${retryInterval}.`
    : '';
}

/** Marks the failure of a shared object that names no workload of the component. */
export function withOwnership(
  state: FluxState,
  {
    pipeline,
    freight = [],
  }: Pick<SourceContext<unknown>, 'pipeline' | 'freight'>,
): FluxState {
  const { report, deployed, isShared } = state;
  const names = [
    pipeline.entityRef,
    ...freight.flatMap(it => it.artifacts).map(it => it.name),
  ];
  if (
    !isShared ||
    targetHealth(report) !== 'unhealthy' ||
    namesOwnResource(report.diagnosis?.resources ?? [], names)
  ) {
    return state;
  }
  return {
    ...state,
    report: {
      ...report,
      reason: OTHER_CHANGE,
      message: `${report.message} ${SHARED_NOTE}`,
      // `reason` is replaced while the report is about another revision, but this flag remains.
      diagnosis: { ...report.diagnosis, shared: true },
    },
    deployed: deployed && {
      ...deployed,
      diagnosis: { ...deployed.diagnosis, shared: true },
    },
    // Flux names no workload while it checks again, so the last report stands.
    ...(report.provisional && { deployed: undefined, applied: undefined }),
  };
}

/** Describes an object that is ready as soon as Flux has applied it. */
export function describeUnchecked(
  kind: DeployingKind,
  { metadata, spec = {} }: FluxObject,
): string | undefined {
  const [isChecked, fix] =
    kind === 'Kustomization'
      ? [spec.wait || spec.healthChecks?.length, 'Set "wait: true" in']
      : [!spec.upgrade?.disableWait, 'Remove "upgrade.disableWait" from'];
  return isChecked
    ? undefined
    : `Flux checks no workload of ${kind} ${metadata.name}, so it is ready even if the pods crash. ${fix} its spec.`;
}

/** Undefined until Flux has reconciled the current `spec`. */
export function currentReading(
  kind: DeployingKind,
  object: FluxObject,
): FluxReading | undefined {
  return (
    currentCondition(object, 'Ready') && readFluxStatus(kind, object.status)
  );
}

/** Whether the last attempt had the values of the running release, so that only the chart failed. */
function runsItsValues({ status = {} }: FluxObject): boolean {
  const { history = [], lastAttemptedConfigDigest: attempted } = status;
  const running = history.find(release => release.status === 'deployed');
  return (
    attempted !== undefined &&
    attempted === running?.configDigest &&
    // A release whose tests failed is listed as deployed.
    !Object.values(running.testHooks ?? {}).some(
      hook => hook?.phase === 'Failed',
    )
  );
}

function listVersionVariables({ spec = {} }: FluxObject): string[] {
  return [spec.postBuild?.substitute ?? {}, ...(spec.images ?? [])]
    .flatMap(it => Object.entries(it))
    .flatMap(([key, value]) =>
      /(tag|version|image|digest)$/i.test(key) ? value : [],
    );
}

function versionsIn(value: unknown, path: string): Array<[string, string]> {
  if (typeof value === 'object') {
    return Object.entries(value ?? {}).flatMap(([key, inner]) =>
      versionsIn(inner, `${path}.${key}`),
    );
  }
  return VERSION_IN_VALUES.test(path) ? [[path, String(value)]] : [];
}
