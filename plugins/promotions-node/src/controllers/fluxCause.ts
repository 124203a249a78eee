import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import { FluxMeaning, fluxMeaning } from './fluxReasons';
import { isUnreachable } from './outage';

/** A classified condition or event of a Kustomization or HelmRelease. */
export interface FluxCause {
  meaning: FluxMeaning;
  reason: string;
  message: string;
}

interface FluxObjectName {
  kind: 'Kustomization' | 'HelmRelease';
  namespace?: string;
  name: string;
}

export const UNREADY_WORKLOADS = 'Its workloads are deployed, but not ready.';

/** Reasons that a Kustomization sets before it has changed a workload. */
export const BEFORE_APPLY = [
  'ArtifactFailed',
  'BuildFailed',
  'ReconciliationFailed',
];

/** Flux lists `Kind/namespace/name`. Helm's own waiter has another format. */
const UNREADY = [
  /(?<kind>\b[A-Z]\w{1,62})\/(?:[\w.-]+\/)?(?<name>[\w.:-]+) (?:status: '|not ready)/g,
  /not ready, name: (?<name>[\w.:-]+), kind: (?<kind>\w+)/g,
];
/**
 * Matches a failed wait for resources. Includes plain timeouts, because the message names no
 * resource if the wait expires during an API request.
 */
const FAILED_WAIT = /status: '|not ready|context deadline|timed out waiting/;
const FAILED_HOOK = /(pre|post)-(install|upgrade)/;

const OBJECT_NAME = /^[a-z\d][a-z\d.-]*$/;

/** Returns a command of the Flux CLI, unless a name could not be pasted into a shell. */
export function fluxCommand(
  verb: 'reset' | 'resume',
  { kind, namespace = 'default', name }: FluxObjectName,
): string | undefined {
  const object = `${kind.toLowerCase()} ${name} -n ${namespace}`;
  const command =
    verb === 'reset'
      ? `flux reconcile ${object} --reset`
      : `flux resume ${object}`;
  return [namespace, name].every(it => OBJECT_NAME.test(it))
    ? command
    : undefined;
}

export function readFluxCause({
  reason,
  message: full,
}: Omit<FluxCause, 'meaning'>): FluxCause {
  const message = full.split('\n\nLast Helm logs:')[0].trim();
  return { meaning: fluxMeaning({ reason, message }), reason, message };
}

/** Whether Flux has applied the workloads, and has waited for them in vain. */
export function isUnready({ reason, message }: FluxCause): boolean {
  return (
    reason === 'HealthCheckFailed' ||
    (/^(Install|Upgrade)Failed$/.test(reason) &&
      FAILED_WAIT.test(message) &&
      !FAILED_HOOK.test(message) &&
      !isUnreachable(message))
  );
}

/** Lists the applied resources that did not become ready, such as `Deployment web`. */
export function listUnready(cause: FluxCause): string[] {
  const matches = isUnready(cause)
    ? UNREADY.flatMap(pattern => [...cause.message.matchAll(pattern)])
    : [];
  return [
    ...new Set(matches.map(({ groups }) => `${groups!.kind} ${groups!.name}`)),
  ].sort();
}

/** Flux's own text differs with each attempt, and buries the names. */
export function describeFluxCause(cause: FluxCause): string {
  const unready = listUnready(cause);
  if (
    unready.length === 0 &&
    isUnready(cause) &&
    FAILED_WAIT.test(cause.message)
  ) {
    return UNREADY_WORKLOADS;
  }
  return unready.length > 0
    ? `${formatList(unready)} ${
        unready.length > 1 ? 'are' : 'is'
      } deployed, but not ready.`
    : cause.message;
}

/**
 * Whether Flux failed before it changed a workload, and the failure cannot be attributed to a
 * version. If the artifact has a version tag, it counts as a failure of that version.
 */
export function isBeforeApply(
  { meaning, reason }: FluxCause,
  revision: string,
): boolean {
  return (
    meaning === 'failed' &&
    BEFORE_APPLY.includes(reason) &&
    !findVersionTag(revision)
  );
}

export function findVersionTag(revision: string): string | undefined {
  return /^(v?\d[\w.-]*)@sha256:/.exec(revision)?.[1];
}

/**
 * Whether one of the resources of a shared object has one of a component's
 * names. Flux does not say which images they run.
 */
export function namesOwnResource(
  resources: string[],
  names: string[],
): boolean {
  const own = names.map(name => name.split('/').at(-1)!.toLowerCase());
  return resources.some(it => own.includes(it.split(' ')[1]));
}
