import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';

/**
 * The status of an Application, flattened in the same way whether it is
 * watched, polled or sent as a notification.
 *
 * @public
 */
export interface ArgoCdFacts {
  /**
   * Phase of the last operation. The fields up to `results` describe the same
   * operation.
   */
  phase?: string | null;
  message?: string | null;
  finishedAt?: string | null;
  revision?: string | null;
  revisions?: string[] | null;
  /** Absent if the sender does not report it. */
  dryRun?: boolean | null;
  /** Whether it was limited to some resources, as self-healing is. */
  partial?: boolean | null;
  results?: Array<{
    kind?: string | null;
    name?: string | null;
    status?: string | null;
    message?: string | null;
    images?: string[] | null;
    hookType?: string | null;
    hookPhase?: string | null;
  }> | null;
  /** Whether an operation is requested or running. */
  requested?: boolean | null;
  sync?: string | null;
  /** The revisions that `sync` refers to. */
  comparedRevisions?: string[] | null;
  reconciledAt?: string | null;
  health?: string | null;
  healthSince?: string | null;
  /** Names the unhealthy resources, since Argo CD 3.6. */
  healthMessage?: string | null;
  /** Argo CD 3 omits their `health` unless it is configured to persist it. */
  resources?: Array<{
    kind?: string | null;
    name?: string | null;
    /** Its sync status. Older notification templates omit it. */
    status?: string | null;
    health?: { status?: string | null; message?: string | null } | null;
    /** Whether git no longer has it. */
    requiresPruning?: boolean | null;
  }> | null;
  /** Images of all pods, including finished and terminating ones. */
  images?: string[] | null;
  /** The repository URL of each source. */
  repositories?: string[] | null;
  conditions?: Array<{ type: string; message?: string | null }> | null;
  /** `status.sourceHydrator`, if the Application uses the hydrator. */
  hydrator?: {
    lastSuccessfulOperation?: {
      drySHA?: string | null;
      hydratedSHA?: string | null;
    } | null;
    currentOperation?: {
      phase?: string | null;
      message?: string | null;
      drySHA?: string | null;
    } | null;
  } | null;
}

const text = z.string().nullish();
const texts = z.array(z.string()).nullish();
const optional = <T extends z.ZodRawShape>(fields: T) =>
  z.object(fields).nullish();
const list = <T extends z.ZodRawShape>(fields: T) =>
  z.array(z.object(fields)).nullish();

const revisionFields = { revision: text, revisions: texts };
const sourceFields = {
  source: optional({ repoURL: text }),
  sources: list({ repoURL: text }),
};
const syncRequest = optional({
  ...revisionFields,
  dryRun: z.boolean().nullish(),
  resources: z.array(z.unknown()).nullish(),
});

const applicationSchema = z.object({
  spec: optional({ ...sourceFields, sourceHydrator: optional({}) }),
  operation: optional({ sync: syncRequest }),
  status: optional({
    sync: optional({ status: text, ...revisionFields }),
    health: optional({ status: text, message: text, lastTransitionTime: text }),
    resources: list({
      kind: text,
      name: text,
      status: text,
      health: optional({ status: text, message: text }),
      requiresPruning: z.boolean().nullish(),
    }),
    summary: optional({ images: texts }),
    reconciledAt: text,
    conditions: list({ type: z.string(), message: text }),
    sourceHydrator: optional({
      lastSuccessfulOperation: optional({ drySHA: text, hydratedSHA: text }),
      currentOperation: optional({ phase: text, message: text, drySHA: text }),
    }),
    operationState: optional({
      phase: text,
      message: text,
      finishedAt: text,
      operation: optional({ sync: syncRequest }),
      syncResult: optional({
        ...revisionFields,
        ...sourceFields,
        resources: list({
          kind: text,
          name: text,
          status: text,
          message: text,
          images: texts,
          hookType: text,
          hookPhase: text,
        }),
      }),
    }),
  }),
});

/**
 * Extracts the facts from an Application resource.
 *
 * @throws ZodError if a field has the wrong type
 */
export function argoCdFacts(application: unknown): ArgoCdFacts {
  const { spec, operation, status } = applicationSchema.parse(application);
  const state = status?.operationState;
  const request = state?.operation?.sync ?? operation?.sync;
  // A sync that is started with kubectl initially keeps the previous sync's result. Ignore a
  // result whose revision is not the requested commit.
  const commit =
    state?.phase === 'Running' && commitOf(request?.revision ?? '');
  const isStale = commit && commit !== (state.syncResult?.revision || commit);
  const result = isStale ? undefined : state?.syncResult;
  const { revision, revisions } = result ?? request ?? {};
  const compared = status?.sync;
  return {
    phase: state?.phase,
    message: state?.message,
    finishedAt: state?.finishedAt,
    revision,
    revisions,
    dryRun: Boolean(state?.operation?.sync?.dryRun),
    partial: Boolean(state?.operation?.sync?.resources?.length),
    results: result?.resources,
    requested: Boolean(operation),
    sync: compared?.status,
    comparedRevisions: compared?.revisions ?? [compared?.revision ?? ''],
    reconciledAt: status?.reconciledAt,
    health: status?.health?.status,
    healthSince: status?.health?.lastTransitionTime,
    healthMessage: status?.health?.message,
    resources: status?.resources,
    // Argo CD omits an empty list.
    images: status?.summary && (status.summary.images ?? []),
    repositories: (spec?.sources ?? state?.syncResult?.sources)?.map(
      ({ repoURL }) => repoURL ?? '',
    ),
    conditions: status?.conditions,
    // The status outlives a hydrator that was removed from the spec.
    hydrator: spec && !spec.sourceHydrator ? undefined : status?.sourceHydrator,
  };
}
