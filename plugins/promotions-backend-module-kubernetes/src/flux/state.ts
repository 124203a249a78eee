import {
  ConditionReport,
  fluxOutcome,
  SeenDeployment,
} from '@promotions/backstage-plugin-promotions-node';
import { controllerText } from '../watch/objects';
import {
  currentCondition,
  DeployingKind,
  FluxCondition,
  FluxObject,
  isUndecided,
  remediated,
} from './objects';

/** Other values may be secrets, and are neither kept nor told. */
export const VERSION_IN_VALUES = /^values\.([\w-]+\.)*(tag|version|digest)$/;

/** What a Kustomization or HelmRelease says of its health, and of what it runs. */
export interface FluxState {
  report: ConditionReport;
  deployed?: {
    phase: SeenDeployment['phase'];
    /** By what `revisionFrom` calls them. */
    revisions: Record<string, string | undefined>;
  };
}

export function fluxState(kind: DeployingKind, object: FluxObject): FluxState {
  const called = `${kind} ${object.metadata.name}`;
  if (object.metadata.deletionTimestamp) {
    return {
      report: {
        status: 'False',
        reason: 'Deleting',
        message: `${called} is being deleted.`,
      },
    };
  }
  if (object.spec?.suspend) {
    return {
      report: {
        status: 'Unknown',
        reason: 'Suspended',
        message: `${called} is suspended, so Flux neither deploys nor checks it.`,
      },
    };
  }
  const ready = currentCondition(object, 'Ready');
  if (!ready) {
    return {
      report: {
        status: 'Unknown',
        reason: 'Pending',
        message: `Flux has not reconciled the last change of ${called} yet.`,
        provisional: true,
      },
    };
  }
  const { reason, message } = remediated(object, ready) ?? ready;
  // It is so at each interval, which must not interrupt a time of health.
  const provisional = isUndecided(ready);
  const deployed = deployedBy(kind, object, ready);
  return {
    report: {
      status: provisional ? 'Unknown' : ready.status,
      reason,
      message: `${called}: ${controllerText(message)}`,
      provisional,
    },
    deployed: deployed && {
      ...deployed,
      revisions: {
        ...deployed.revisions,
        ...Object.fromEntries(versionsIn(object.spec?.values, 'values')),
      },
    },
  };
}

function deployedBy(
  kind: DeployingKind,
  object: FluxObject,
  ready: FluxCondition,
): FluxState['deployed'] {
  if (remediated(object, ready)) {
    // The failure itself may never have been seen, and its stage would wait for ever.
    return {
      phase: 'Failed',
      revisions: { revision: object.status?.lastAttemptedRevision },
    };
  }
  const outcome = fluxOutcome(kind, object.status);
  const otherwise = ready.status === 'True' ? 'Succeeded' : 'Started';
  return (
    outcome && {
      phase: outcome.failed ? 'Failed' : otherwise,
      revisions: outcome.revisions,
    }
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
