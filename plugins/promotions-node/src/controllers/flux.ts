import { commitOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { z } from 'zod';
import type { SeenDeployment } from '../sources';
import { FluxMeaning, fluxMeaning } from './fluxReasons';
import { isUnreachable } from './outage';

const text = z.string().default('');

const condition = z.looseObject({
  type: z.string(),
  status: z.string(),
  reason: text,
  message: text,
});

/** An entry in the history of a HelmRelease or, with `metadata`, of a Kustomization. */
const release = z.looseObject({
  version: z.number().default(0),
  status: text,
  chartVersion: text,
  appVersion: text,
  ociDigest: text,
  metadata: z.record(z.string(), z.string()).optional(),
});

const fluxStatus = z
  .looseObject({
    conditions: z.array(condition).default([]),
    lastAttemptedRevision: text,
    lastAppliedRevision: text,
    lastAppliedOriginRevision: text,
    history: z.array(release).default([]),
  })
  .prefault({});

type Status = z.output<typeof fluxStatus>;
type Condition = z.output<typeof condition>;
type Release = z.output<typeof release>;

/** The interpreted status of a Kustomization or HelmRelease. */
export interface FluxReading {
  /**
   * Never `remediated`: the failure that Helm remediated is reported instead.
   */
  meaning: FluxMeaning;
  reason: string;
  message: string;
  deployment?: {
    phase: SeenDeployment['phase'];
    /**
     * Keyed as in event metadata. A failure omits revisions that are already
     * running.
     */
    revisions: Record<string, string>;
    /** The artifact was built from a commit that the status does not name. */
    isOriginUnknown?: boolean;
  };
}

/**
 * Interprets the `status` of an object, whether it is polled or watched.
 * Returns undefined if it has no `Ready` condition.
 */
export function readFluxStatus(
  kind: 'Kustomization' | 'HelmRelease',
  status: unknown,
): FluxReading | undefined {
  const { data } = fluxStatus.safeParse(status);
  const cause = data && causeOf(data);
  return (
    cause &&
    (kind === 'Kustomization' ? readKustomization : readHelmRelease)(
      cause,
      data,
    )
  );
}

/**
 * The outcome of Flux's attempt to deploy a revision.
 *
 * @public
 */
export interface FluxOutcome {
  failed: boolean;
  /**
   * Reason of the condition that explains the outcome. `message` comes from the
   * same condition.
   */
  reason: string;
  message: string;
  /** Keyed as in event metadata. */
  revisions: Record<string, string>;
}

/**
 * The `status` of an object in the terms of a Flux event. Returns undefined if
 * it reports no deployment.
 *
 * @public
 */
export function fluxOutcome(
  kind: 'Kustomization' | 'HelmRelease',
  status: unknown,
): FluxOutcome | undefined {
  const reading = readFluxStatus(kind, status);
  if (!reading?.deployment?.revisions.revision) {
    return undefined;
  }
  const { reason, message, deployment } = reading;
  const { phase, revisions } = deployment;
  return { failed: phase === 'Failed', reason, message, revisions };
}

/**
 * Maps the digest of an artifact to its version tag, and that to the commit that
 * it was built from. The digest is that of the manifests, which differs from
 * the digest of an image with the same tag.
 */
export function fluxAliases(
  revision = '',
  origin = '',
): SeenDeployment['aliases'] {
  const [, tag] = /^(v?\d[\w.-]*)@sha256:/.exec(revision) ?? [];
  const aliases = {
    ...(tag && { [revision]: tag }),
    ...(commitOf(origin) &&
      !commitOf(revision) && { [tag ?? revision]: origin }),
  };
  return Object.keys(aliases).length > 0 ? aliases : undefined;
}

/** The condition that explains the state. `Ready` may only name a consequence. */
function causeOf({ conditions }: Status): FluxReading | undefined {
  const find = (type: string, status?: string) =>
    conditions.find(
      item => item.type === type && (!status || item.status === status),
    );
  const explain = ({ reason, message }: Condition) => ({
    meaning: fluxMeaning({ reason, message }),
    reason,
    message,
  });
  const ready = find('Ready');
  if (!ready) {
    return undefined;
  }
  const cause = explain(ready);
  if (ready.status === 'True') {
    return { ...cause, meaning: 'succeeded' };
  }
  if (cause.meaning === 'remediated') {
    const failure = find('Released', 'False') ?? find('TestSuccess', 'False');
    const remediated = explain(
      failure ?? { ...ready, reason: 'UpgradeFailed' },
    );
    // Helm also uninstalls a release that is renamed, and then installs it again.
    return remediated.meaning === 'failed'
      ? remediated
      : { ...cause, meaning: 'transient' };
  }
  const stalled = find('Stalled', 'True');
  if (stalled && cause.meaning !== 'failed') {
    // `Ready` stays `Unknown` if a release that is out of retries loses and regains its source.
    const stall = explain(stalled);
    return stall.meaning === 'failed'
      ? stall
      : { ...cause, meaning: 'misconfigured' };
  }
  return cause.meaning === 'succeeded'
    ? { ...cause, meaning: 'unknown' }
    : cause;
}

function readKustomization(cause: FluxReading, status: Status): FluxReading {
  const { lastAppliedRevision: applied, lastAppliedOriginRevision } = status;
  if (cause.meaning === 'succeeded') {
    const revisions = present({
      revision: applied,
      originRevision: lastAppliedOriginRevision,
    });
    return { ...cause, deployment: { phase: 'Succeeded', revisions } };
  }
  const revision =
    cause.reason === 'ArtifactFailed'
      ? fetchedRevision(status)
      : status.lastAttemptedRevision;
  if (!revision || revision === applied) {
    return cause;
  }
  // Flux 2.7 and later record an attempt once its manifests are built.
  const { originRevision } =
    status.history.find(item => item.metadata?.revision === revision)
      ?.metadata ?? {};
  const attempt = {
    revisions: present({ revision, originRevision }),
    ...(lastAppliedOriginRevision &&
      !commitOf(revision) &&
      !fluxAliases(revision, originRevision) && { isOriginUnknown: true }),
  };
  switch (cause.meaning) {
    case 'progressing':
      // A digest that matches no version would be reported as drift.
      return attempt.isOriginUnknown
        ? cause
        : { ...cause, deployment: { phase: 'Started', ...attempt } };
    case 'failed':
    case 'unhealthy':
      // A new revision that never became healthy is no evidence against the
      // previous one.
      return {
        ...cause,
        meaning: 'failed',
        deployment: { phase: 'Failed', ...attempt },
      };
    default:
      return cause;
  }
}

/** A missing path fails before `lastAttemptedRevision` is set. */
function fetchedRevision({ conditions }: Status): string | undefined {
  return conditions
    .find(({ type }) => type === 'Reconciling')
    ?.message.match(/^Fetching manifests for revision (\S+)/)?.[1];
}

function readHelmRelease(cause: FluxReading, status: Status): FluxReading {
  const { lastAttemptedRevision: attempted } = status;
  const history = [...status.history].sort((a, b) => b.version - a.version);
  if (cause.meaning === 'succeeded') {
    const revisions = revisionsOf(history[0] ?? { chartVersion: attempted });
    return { ...cause, deployment: { phase: 'Succeeded', revisions } };
  }
  if (cause.meaning !== 'failed') {
    return cause;
  }
  const isStalled = status.conditions.some(
    item => item.type === 'Stalled' && item.status === 'True',
  );
  if (!isStalled && isUnreachable(cause.message)) {
    return { ...cause, meaning: 'transient' };
  }
  // Helm lists a release as deployed even if its tests fail.
  const hasFailedTests = cause.reason === 'TestFailed';
  const running = history.find(
    item =>
      item.status === 'deployed' &&
      !(hasFailedTests && item.chartVersion === attempted),
  );
  const failed = history
    .slice(0, 2)
    .find(item => item !== running && item.chartVersion === attempted);
  const before = revisionsOf(running ?? {});
  const revisions = Object.fromEntries(
    Object.entries(revisionsOf(failed ?? { chartVersion: attempted })).filter(
      ([key, value]) => before[key] !== value,
    ),
  );
  return { ...cause, deployment: { phase: 'Failed', revisions } };
}

function revisionsOf({
  chartVersion,
  appVersion,
  ociDigest,
}: Partial<Release>) {
  return present({
    revision: chartVersion,
    'app-version': appVersion,
    'oci-digest': ociDigest,
  });
}

function present(
  revisions: Record<string, string | undefined>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(revisions).flatMap(([key, value]) =>
      value ? [[key, value]] : [],
    ),
  );
}
