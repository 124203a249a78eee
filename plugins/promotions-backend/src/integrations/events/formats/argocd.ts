/* eslint-disable no-restricted-syntax -- Argo CD reports some facts only in the text of a message. */
import { ServiceUnavailableError } from '@backstage/errors';
import {
  argoCdDeployment,
  argoCdState,
  pickSet,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { parseAs } from '../../../lib/http/parse';
import { isManifestCommit } from '../../reportResolver/observations';
import { EventRefusedError } from '../errors';
import { ConfiguredSender } from '../Sender';
import { resolveLocation } from './location';
import { sanitizeMessage, stableId } from './text';
import { ParsedBody } from './ParsedBody';

/** The length limit of Kubernetes names. */
const objectName = z.string().min(1).max(253);

/** Templates render missing values as an empty string or null. */
const text = z.string().nullish();
const texts = z.array(z.string()).nullish();
const flag = z.boolean().nullish();

/** How long after a sync the comparison that follows it is expected. */
const COMPARISON_MS = 30_000;

/** Only a real sync ends with this message. A dry run has "no more tasks". */
const APPLIED = 'successfully synced (all tasks run)';

/** The body of the documented template. Older templates send fewer fields. */
const argoCdEvent = z.looseObject({
  application: objectName,
  namespace: objectName.default('argocd'),
  at: z.string(),
  phase: text,
  message: text,
  finishedAt: text,
  revision: text,
  revisions: texts,
  dryRun: flag,
  partial: flag,
  results: z
    .array(
      z.object({
        kind: text,
        name: text,
        status: text,
        message: text,
        images: texts,
        hookType: text,
        hookPhase: text,
      }),
    )
    .nullish(),
  requested: flag,
  sync: text,
  comparedRevisions: texts,
  reconciledAt: text,
  health: text,
  healthSince: text,
  healthMessage: text,
  resources: z
    .array(
      z.object({
        kind: text,
        name: text,
        status: text,
        health: z.object({ status: text, message: text }).nullish(),
        requiresPruning: z.boolean().nullish(),
      }),
    )
    .nullish(),
  images: texts,
  repositories: texts,
  conditions: z.array(z.object({ type: z.string(), message: text })).nullish(),
  hydrator: z
    .object({
      lastSuccessfulOperation: z
        .object({ drySHA: text, hydratedSHA: text })
        .nullish(),
      currentOperation: z
        .object({ phase: text, message: text, drySHA: text })
        .nullish(),
    })
    .nullish(),
  url: text,
  metadata: z.record(z.string(), z.string().nullish()).nullish(),
});

type ArgoCdEvent = z.output<typeof argoCdEvent>;

/**
 * Reads a notification of Argo CD.
 *
 * @throws ServiceUnavailableError if Argo CD has to send it again
 */
export function readArgoCd(
  body: unknown,
  sender: ConfiguredSender,
): ParsedBody {
  const event = parseAs(argoCdEvent, body);
  const { application: name, namespace, finishedAt, at } = event;
  const isJustSynced =
    Date.parse(at) - Date.parse(finishedAt ?? '') < COMPARISON_MS;
  const state = argoCdState({
    ...event,
    // Older templates lack `dryRun`. Right after a sync, OutOfSync may only mean
    // that the health is still that of the previous revision.
    dryRun:
      event.dryRun ??
      (event.message === APPLIED && !isJustSynced ? false : undefined),
    // Older templates do not report when Argo CD assessed the health.
    healthSince: event.reconciledAt ? event.healthSince : at,
  });
  // Argo CD sends no further notification once an undecided state resolves, so
  // fail the request to make it send this one again.
  const isUndecided = state.deployment
    ? state.undecidedUntil && !event.reconciledAt
    : event.phase === 'Succeeded' &&
      typeof event.dryRun !== 'boolean' &&
      isJustSynced;
  if (isUndecided) {
    throw new ServiceUnavailableError(
      `Application ${name} has just been synced. Send the event again when Argo CD has assessed it.`,
    );
  }
  if (!state.deployment) {
    return {
      ignored: `Application ${name} reports no deployment: it ${state.description}`,
    };
  }
  const { revisionFrom, ...place } = resolveLocation(
    sender,
    { kind: 'Application', namespace, name },
    withoutEmptyValues(event.metadata ?? {}),
  );
  const { deployment, unclear } = argoCdDeployment(state, revisionFrom);
  if (unclear?.from.startsWith('image:')) {
    throw imageError(name, unclear.from.replace('image:', ''), unclear.found);
  }
  const { revisions = [], suspects, sources, images } = deployment ?? {};
  const revision = revisions[0] ?? suspects?.[0] ?? sources?.[0]?.revision;
  if (!deployment || !revision) {
    return { ignored: `Application ${name} reports no revision.` };
  }
  const { phase, applied } = deployment;
  return {
    details: pickSet({
      applied,
      isManifestCommit: isManifestCommit(revision, event.images ?? undefined),
    }),
    event: {
      ...place,
      id: idOf(event, phase),
      at,
      revision,
      phase,
      // Without `argocdUrl` in the context, the value is only a path.
      url: URL.canParse(event.url ?? '') ? event.url! : undefined,
      message:
        sanitizeMessage(
          phase === 'Failed'
            ? `Application ${name} ${state.description}`
            : (event.message ?? ''),
        ) || undefined,
    },
    ...((suspects || sources || images) && { candidates: deployment }),
    ...(Boolean(images?.length) &&
      !sources &&
      event.sync === 'Synced' && { isLikely: true }),
  };
}

/** A repeated notification keeps its ID if it includes `healthSince`. */
function idOf(event: ArgoCdEvent, phase: string): string {
  return stableId(
    event.healthSince
      ? { ...event, at: undefined, reconciledAt: undefined }
      : event,
    phase,
  );
}

function withoutEmptyValues(
  metadata: Record<string, string | null | undefined>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(metadata).filter((entry): entry is [string, string] =>
      Boolean(entry[1]),
    ),
  );
}

function imageError(name: string, repository: string, versions: string[]) {
  return versions.length === 0
    ? new EventRefusedError(
        `Application ${name} runs no image ${repository} with a tag or digest, which the mapping needs for the revision.`,
        422,
      )
    : new ServiceUnavailableError(
        `Application ${name} still runs ${versions.join(
          ' and ',
        )} of image ${repository}. Send the event again when only one is left.`,
      );
}
