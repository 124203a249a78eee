import { OTHER_CHANGE } from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import {
  Diagnosis,
  FluxMeaning,
  FluxReading,
  readFluxStatus,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { controllerText, sharedWith } from '../watch/objects';
import { currentCondition, DeployingKind, FluxObject } from './objects';

/** Other values may be secrets, and are neither cached nor reported. */
export const VERSION_IN_VALUES = /^values\.([\w-]+\.)*(tag|version|digest)$/;

/** The health of a Kustomization or HelmRelease, and its last deployment. */
export interface FluxState {
  report: ConditionReport;
  /** Its revisions are keyed by the values of `revisionFrom`. */
  deployed?: FluxReading['deployment'];
  /** The revisions that were last applied in full, where Flux records them. */
  applied?: Record<string, string>;
  /** A later revision failed before it changed anything of a healthy one. */
  isUntouched?: boolean;
  /** It also deploys other components, which can cause its failures. */
  isShared?: boolean;
}

/** Other outcomes say nothing about the running workload. */
const HEALTH: Partial<Record<FluxMeaning, string>> = {
  succeeded: 'True',
  unhealthy: 'False',
};

const SHARED_NOTE =
  ' (it is shared, so this may be the workload of another component)';

const BEFORE_APPLY = ['ArtifactFailed', 'BuildFailed'];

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
    return {
      report: {
        status: 'Unknown',
        reason: 'Suspended',
        message: `${label} is suspended, so Flux neither deploys nor checks it.`,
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
  const { meaning, reason, message, deployment } = reading;
  const deployed = deployment && {
    ...deployment,
    revisions: {
      ...deployment.revisions,
      ...(!(deployment.phase === 'Failed' && runsItsValues(object)) &&
        Object.fromEntries(versionsIn(object.spec?.values, 'values'))),
    },
  };
  const isShared = sharedWith(object).length > 0;
  const health = HEALTH[meaning] ? undefined : attemptHealth(object, reason);
  const unchecked = describeUnchecked(kind, object);
  const shared = isShared && meaning === 'unhealthy';
  const diagnosis = {
    ...(health && { health }),
    ...(unchecked && { unchecked }),
    // Unlike the reason, this remains while the report is about another revision.
    ...(shared && { shared }),
  };
  return {
    report: {
      status: HEALTH[meaning] ?? 'Unknown',
      reason: shared ? OTHER_CHANGE : reason,
      message: `${label}: ${controllerText(message)}${
        shared ? SHARED_NOTE : ''
      }`,
      ...(Object.keys(diagnosis).length > 0 && { diagnosis }),
      // Flux reconciles at each interval, which must not interrupt a period of health.
      provisional: meaning === 'progressing' || meaning === 'transient',
    },
    deployed,
    isShared,
    applied:
      meaning === 'succeeded' ? deployed?.revisions : lastApplied(object),
    isUntouched:
      deployed?.phase === 'Failed' &&
      BEFORE_APPLY.includes(reason) &&
      (currentCondition(object, 'Healthy')?.status ?? 'True') === 'True',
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

/** The health of a revision that Flux has applied, but not found ready. */
function attemptHealth(
  object: FluxObject,
  reason: string,
): Diagnosis['health'] {
  if (reason === 'HealthCheckFailed') {
    return 'unhealthy';
  }
  // Flux sets this while its health checks wait for the workloads.
  const isChecking = currentCondition(object, 'Healthy')?.status === 'Unknown';
  return isChecking ? 'notReady' : undefined;
}

function lastApplied({ status = {} }: FluxObject): FluxState['applied'] {
  const { lastAppliedRevision: revision } = status;
  const { lastAppliedOriginRevision: originRevision } = status;
  return revision
    ? { revision, ...(originRevision && { originRevision }) }
    : undefined;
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

function versionsIn(value: unknown, path: string): Array<[string, string]> {
  if (typeof value === 'object') {
    return Object.entries(value ?? {}).flatMap(([key, inner]) =>
      versionsIn(inner, `${path}.${key}`),
    );
  }
  return VERSION_IN_VALUES.test(path) ? [[path, String(value)]] : [];
}
