/* eslint-disable no-restricted-syntax -- Flux reports some facts only in the text of a message. */
import { DeploymentEvent } from '@promotions/backstage-plugin-promotions-common';
import {
  describeFluxCause,
  fluxAliases,
  fluxCommand,
  FluxMeaning,
  fluxMeaning,
  isBeforeApply,
  isUnreachable,
  listUnready,
  namesOwnResource,
  pickSet,
  readFluxCause,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { parseAs } from '../../../lib/http/parse';
import { EventRefusedError } from '../errors';
import { ConfiguredSender } from '../Sender';
import { resolveLocation } from './location';
import { sanitizeMessage, stableId } from './text';
import { ParsedBody } from './ParsedBody';

/** The length limit of Kubernetes names. */
const objectName = z.string().min(1).max(253);

/** The relevant fields of an event from Flux's notification controller. */
const fluxEvent = z.looseObject({
  involvedObject: z.looseObject({
    kind: objectName,
    namespace: objectName.default('default'),
    name: objectName,
    uid: z.string().optional(),
  }),
  severity: z.string(),
  timestamp: z.string(),
  message: z.string().default(''),
  reason: z.string(),
  metadata: z.record(z.string(), z.string()).nullish(),
});

/**
 * Prefixes that controllers add to their keys. The notification controller
 * strips them.
 */
const CONTROLLER_PREFIX = /^(?!event\.)[a-z]+\.toolkit\.fluxcd\.io\//;
const ANNOTATION_PREFIX = /^event\.toolkit\.fluxcd\.io\//;

const PHASES: Partial<Record<FluxMeaning, DeploymentEvent['phase']>> = {
  succeeded: 'Succeeded',
  progressing: 'Started',
  failed: 'Failed',
  unhealthy: 'Failed',
};

/** Metadata that says whether Helm tests follow a release. Events do not. */
export const AWAIT_TESTS = 'promotions.awaitTests';
const BEFORE_TESTS = ['InstallSucceeded', 'UpgradeSucceeded'];
const AFTER_TESTS = ['TestSucceeded', 'TestFailed'];

/** Metadata with the version, for a HelmRelease that has it in its values. */
const VERSION = 'promotions.version';
const OWN_KEYS = ['revision', 'app-version', 'oci-digest'];
const CHART_ONLY = `Flux's events name only the chart. Make promotions also write the version to the HelmRelease's annotation event.toolkit.fluxcd.io/${VERSION}, and release a new version.`;

/** The two events that end a successful run of a Kustomization. The first needs a health check. */
const CHECK_PASSED = 'Health check passed';
const RUN_FINISHED = 'Reconciliation finished';

/** Metadata of a polled failure whose commit only the notification names. */
export const ORIGIN_UNKNOWN = 'promotions.originUnknown';

/** Ends each line in which a deleted Kustomization lists one of its objects. */
const REMOVED_OBJECT = / (deleted|skipped)$/;
const DELETION_FAILED =
  /^(pruning for deleted resource failed|failed to wait for resources termination|unable to prune objects)/;

/** Reads an event that Flux sends through its `generic-hmac` provider. */
export function readFlux(body: unknown, sender: ConfiguredSender): ParsedBody {
  const event = parseAs(fluxEvent, body);
  const { involvedObject, severity, reason, timestamp } = event;
  const metadata = metadataOf(event.metadata ?? {});
  const reported = phaseOf(event, awaitsTests(metadata));
  if (!reported || !metadata.revision) {
    return { ignored: `Flux event ${reason} does not report a deployment.` };
  }
  const { revisionFrom, ...place } = resolveLocation(
    sender,
    involvedObject,
    metadata,
  );
  const key = revisionFrom ?? (metadata[VERSION] ? VERSION : 'revision');
  const revision = revisionOf(metadata, key);
  // After a Helm rollback, Flux's own keys name the restored release, but an annotation
  // still names the version that failed. Report a revision from an annotation as failed.
  const isUndone = reason === 'RollbackSucceeded' && !OWN_KEYS.includes(key);
  const phase = isUndone ? 'Failed' : reported;
  const cause = readFluxCause(event);
  const diagnosis = pickSet({
    notApplied: isBeforeApply(cause, metadata.revision),
    shared:
      cause.meaning === 'unhealthy' &&
      'promotions.sharedWith' in metadata &&
      !namesOwnResource(listUnready(cause), [place.entityRef ?? '']),
    // A Kustomization sends a `Started` event whenever it changes resources. A
    // HelmRelease is upgraded only if something has changed.
    changedResources:
      involvedObject.kind === 'HelmRelease'
        ? reason.startsWith('Upgrade')
        : phase === 'Started',
    announcesChanges: [CHECK_PASSED, RUN_FINISHED].some(it =>
      event.message.startsWith(it),
    ),
    checked: event.message.startsWith(CHECK_PASSED),
    restored: reason === 'RollbackSucceeded',
    retryCommand:
      (phase === 'Failed' || reason === 'RollbackSucceeded') &&
      involvedObject.kind === 'HelmRelease' &&
      fluxCommand('reset', { ...involvedObject, kind: 'HelmRelease' }),
    unchecked: describeUnchecked(event),
    chartOnly:
      involvedObject.kind === 'HelmRelease' && key === 'revision' && CHART_ONLY,
  });
  const aliases = fluxAliases(revision, metadata.originRevision);
  const hint =
    AFTER_TESTS.includes(reason) && !metadata[AWAIT_TESTS]
      ? `Verification did not wait for the Helm tests. Add \`${AWAIT_TESTS}: 'true'\` to the Alert's eventMetadata. `
      : '';
  return {
    ...(aliases && { candidates: { phase, revisions: [revision], aliases } }),
    ...(metadata[ORIGIN_UNKNOWN] && {
      candidates: { phase, revisions: [], suspects: [revision] },
    }),
    details: pickSet({ applied: cause.meaning === 'unhealthy', diagnosis }),
    event: {
      ...place,
      id: stableId(
        [involvedObject.kind, involvedObject.namespace, involvedObject.name],
        [involvedObject.uid, severity, reason, timestamp, event.message],
        Object.entries(metadata).sort(([a], [b]) => (a < b ? -1 : 1)),
      ),
      at: timestamp,
      revision,
      phase,
      message: sanitizeMessage(hint + describeFluxCause(cause)) || undefined,
    },
  };
}

function describeUnchecked({
  involvedObject: { kind, name },
  message,
}: z.output<typeof fluxEvent>) {
  return (
    kind !== 'HelmRelease' &&
    message.startsWith(RUN_FINISHED) &&
    `Flux reported no health check for this version. Check that Kustomization ${name} has "wait: true".`
  );
}

/** @throws EventRefusedError if the value is not a boolean */
function awaitsTests(metadata: Record<string, string>): boolean {
  const value = metadata[AWAIT_TESTS] ?? 'false';
  if (value !== 'true' && value !== 'false') {
    throw new EventRefusedError(
      `${AWAIT_TESTS} must be 'true' or 'false'.`,
      422,
    );
  }
  return value === 'true';
}

function phaseOf(
  event: z.output<typeof fluxEvent>,
  hasTests: boolean,
): DeploymentEvent['phase'] | undefined {
  const { severity, reason } = event;
  // Ignore an upgrade that was only interrupted, because a newer change canceled
  // it or a webhook was down.
  const isInterrupted =
    reason === 'UpgradeFailed' && isUnreachable(readFluxCause(event).message);
  if (severity === 'trace' || isInterrupted || isDeletion(event)) {
    return undefined;
  }
  // This has the reason `Progressing`, but the check is the last part of a run.
  if (event.message.startsWith(CHECK_PASSED)) {
    return 'Succeeded';
  }
  if (hasTests && BEFORE_TESTS.includes(reason)) {
    return 'Started';
  }
  // A Helm rollback counts as a success of the restored release, which the event
  // names. Flux sends no further event if that release is requested again.
  const phase =
    reason === 'RollbackSucceeded' ? 'Succeeded' : PHASES[fluxMeaning(event)];
  // A Kustomization also sends unrelated events with the current reason of
  // `Ready`. Ignore an event whose severity does not match its reason.
  return (phase === 'Failed') === (severity === 'error') ? phase : undefined;
}

/** A deleted Kustomization lists the removed objects, with its last reason. */
function isDeletion({ reason, message }: z.output<typeof fluxEvent>): boolean {
  return reason === 'ReconciliationSucceeded'
    ? message.split('\n').every(line => REMOVED_OBJECT.test(line))
    : DELETION_FAILED.test(message);
}

/**
 * Strips the prefixes from the keys. The controller's values take precedence
 * over the Alert's, and those over annotations.
 */
function metadataOf(
  metadata: Readonly<Record<string, string>>,
): Record<string, string> {
  const of = (prefix: RegExp) =>
    Object.entries(metadata).flatMap(([key, value]) =>
      prefix.test(key) ? [[key.replace(prefix, ''), value] as const] : [],
    );
  return Object.fromEntries([
    ...of(ANNOTATION_PREFIX),
    ...Object.entries(metadata),
    ...of(CONTROLLER_PREFIX),
  ]);
}

/**
 * Returns the reported revision, converting the legacy form `main/…` to
 * `main@sha1:…`.
 *
 * @throws EventRefusedError if the metadata lacks the key that the mapping
 * names
 */
function revisionOf(metadata: Record<string, string>, from: string): string {
  if (!Object.hasOwn(metadata, from)) {
    throw new EventRefusedError(
      `The event metadata has no ${from}, which the mapping needs for the revision. Available keys: ${Object.keys(
        metadata,
      ).join(', ')}.`,
      422,
    );
  }
  return metadata[from].replace(/^(.+)\/(?=[0-9a-f]{40}$)/, '$1@sha1:');
}
