import {
  commitOf,
  Landing,
  mayBreakManifests,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeFluxCause } from '@promotions/backstage-plugin-promotions-node/internal';
import { describeMissing, IF_VERSION_CHANGED } from '../gitops/promoted';
import { controllerText } from '../watch/objects';
import { Link } from './chain';
import { retriesForever } from './attempts';
import { hasPushed, ReconcileContext } from './context';
import {
  artifactOf,
  currentCondition,
  DeployingKind,
  hasVariables,
  isStalled,
} from './objects';
import { PromotedCheck, withOriginIn } from './promoted';
import { currentReading, fluxState, withOwnership } from './state';

/** Why a step cannot proceed. Undefined if it can. */
export type Blocker =
  | {
      action: 'wait' | 'retry' | 'fail';
      message: string;
      pollMs?: number;
      /** Whether only a change of the step's own object can end the wait. */
      awaitsObject?: boolean;
      rollout?: Rollout;
      /** Whether the change is applied, and Flux will check its workloads again. */
      isApplied?: boolean;
    }
  | undefined;

export type BlockedLink = NonNullable<Blocker> & { link: Link };

type Rollout = NonNullable<Landing['rollout']>['state'];

/** Each poll of an object that is behind searches the history of a repository. */
const HISTORY_POLL_MS = 10_000;
/** A source that fails for longer needs a person, as after a token has expired. */
const SOURCE_GRACE_MS = 60_000;

const NO_NEW_ATTEMPT =
  'Flux made no new attempt. Retry this promotion to reset its retries.';

/**
 * Checks a source that has handled the step's request. Flux retries it until it
 * stalls.
 */
export async function findSourceBlocker(
  { kind, label, object }: Link,
  context: Pick<ReconcileContext, 'now' | 'startedAt'>,
  findMissing?: PromotedCheck,
): Promise<Blocker> {
  const ready = currentCondition(object, 'Ready');
  if (ready?.status !== 'True') {
    const stalled = currentCondition(object, 'Stalled');
    if (stalled?.status === 'True') {
      return failure(label, ready?.message ?? stalled.message);
    }
    const message = controllerText(ready?.message);
    const waitedMs = context.now().getTime() - Date.parse(context.startedAt);
    return ready?.status === 'False' && waitedMs >= SOURCE_GRACE_MS
      ? {
          action: 'retry',
          rollout: 'blocked',
          message: `Flux cannot fetch ${label}: ${message}`,
        }
      : { action: 'wait', message };
  }
  const { revision = '', origin } = artifactOf(object);
  const missing = await findMissing?.(revision, origin);
  if (!missing) {
    return undefined;
  }
  const behind = describeMissing(origin ?? revision, missing);
  if (kind === 'GitRepository') {
    return {
      action: 'fail',
      message: `${label} ${behind} ${IF_VERSION_CHANGED} Otherwise, set its ref to the branch that the promotion pushes to.`,
    };
  }
  if (kind === 'ExternalArtifact' && !origin && !commitOf(revision)) {
    return {
      action: 'fail',
      message: `${label} names no commit. Set its originRevision in the ArtifactGenerator, and retry.`,
    };
  }
  // CI or a generator has yet to build the artifact.
  return { action: 'retry', message: `It ${behind}`, pollMs: HISTORY_POLL_MS };
}

/** Flux ignores a suspended object, and only a person may resume it. */
export function findSuspension({ label, object }: Link): Blocker {
  const mode =
    object.metadata.annotations?.['source.extensions.fluxcd.io/reconcile'];
  return object.spec?.suspend || mode?.toLowerCase() === 'disabled'
    ? {
        action: 'wait',
        rollout: 'blocked',
        message: `${label} is suspended, and must be resumed.`,
      }
    : undefined;
}

/** Waits for the end of what Flux is doing. Its message names the revision and the timeout. */
export function describeActivity({ object }: Link): NonNullable<Blocker> {
  const { message = '' } =
    object.status?.conditions?.find(it => it.type === 'Reconciling') ?? {};
  const short = message.replace(/@sha\d+:([\da-f]{8})[\da-f]+/, '@$1');
  return { action: 'wait', message: short && sentence(controllerText(short)) };
}

/** Waits while none of the revisions contains the promoted one. */
export async function findLag(
  revisions: Record<string, string | undefined>,
  findMissing: PromotedCheck | undefined,
): Promise<Blocker> {
  const missing = await findMissing?.(...Object.values(revisions));
  const { originRevision, revision = 'no revision' } = revisions;
  return missing
    ? {
        action: 'wait',
        message: `It ${describeMissing(originRevision ?? revision, missing)}`,
        pollMs: HISTORY_POLL_MS,
      }
    : undefined;
}

/**
 * Judges the status of a Kustomization or HelmRelease.
 *
 * @param source - its direct source, if the stage may read it
 */
export async function findDeploymentBlocker(
  kind: DeployingKind,
  { label, object }: Link,
  { findMissing, source }: { findMissing?: PromotedCheck; source?: Link },
  context: ReconcileContext,
): Promise<Blocker> {
  const reading = currentReading(kind, object);
  if (!reading) {
    return { action: 'wait', message: '' };
  }
  const { meaning, unhealthy } = reading;
  const {
    applied = {},
    deployed,
    report,
    isUntouched,
  } = withOwnership(fluxState(kind, object), context);
  if (meaning === 'succeeded') {
    const lag = await findLag(applied, findMissing);
    // Request a reconciliation, because Flux starts none for a commit that
    // leaves the artifact unchanged.
    return lag && applied.originRevision ? { ...lag, action: 'retry' } : lag;
  }
  const message = controllerText(describeFluxCause(reading));
  if (meaning === 'misconfigured') {
    return { ...failure(label, message), rollout: 'pending' };
  }
  const check = findMissing && withOriginIn(source, findMissing);
  const mayRecover = kind === 'Kustomization' || retriesForever(object);
  if (unhealthy && mayRecover && !(await findLag(applied, check))) {
    return report.diagnosis?.shared
      ? {
          action: 'wait',
          rollout: 'blocked',
          message: report.message!,
          isApplied: true,
        }
      : {
          ...failure(label, describeFluxCause(unhealthy)),
          rollout: 'failed',
          isApplied: true,
        };
  }
  const { notApplied, restored } = deployed?.diagnosis ?? {};
  const isFinal =
    isStalled(object) || (meaning === 'failed' && (mayRecover || notApplied));
  if (!isFinal) {
    // A Kustomization retries only at its `retryInterval`, which may be hours.
    const isIdle = kind === 'Kustomization' && meaning === 'transient';
    return { action: isIdle ? 'retry' : 'wait', message };
  }
  if (
    isUntouched &&
    findMissing &&
    !hasVariables(object) &&
    !(await findLag(applied, findMissing))
  ) {
    // The promoted commit was ready before a later one failed.
    return undefined;
  }
  // The failure may be that of the release which the promotion replaces.
  const attempted = {
    revision: object.status?.lastAttemptedRevision,
    ...deployed?.revisions,
  };
  const lag = isStalled(object) ? undefined : await findLag(attempted, check);
  if (lag) {
    return lag;
  }
  if (notApplied && !mayBreakManifests(context.freight, reading.message)) {
    return {
      action: 'retry',
      rollout: 'blocked',
      message: `${label} cannot apply its manifests: ${message}`,
    };
  }
  const isRepeated =
    isStalled(object) &&
    context.left?.length &&
    !hasPushed(context) &&
    !context.promotion?.retryOf;
  return {
    ...failure(label, isRepeated ? `${message} ${NO_NEW_ATTEMPT}` : message),
    rollout: restored ? 'undone' : 'failed',
  };
}

function failure(label: string, message: string | undefined) {
  return {
    action: 'fail' as const,
    message: `${label} failed: ${controllerText(message)}`,
  };
}
