import {
  AppliedChange,
  MAX_APPLIED_CHANGES,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { pickSet } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import {
  Application,
  OperationState,
  Revisions,
  revisionsOf,
  Source,
  Sources,
  sourcesOf,
} from './application';
import { findPromotion } from './initiator';

export interface AppliedSync {
  revisions: string[];
  sources: Source[];
  /** Set if the revision is the hydrated form of this commit. */
  drySHA?: string;
}

export function findAppliedSync({ status = {} }: Application) {
  const { operationState: state, history } = status;
  const sync = hasApplied(state) ? state?.syncResult : history?.at(-1);
  return sync && summaryOf(sync, status);
}

/** Lists the last syncs of other revisions or parameters, oldest first. */
export function listSyncs({ status = {} }: Application): AppliedChange[] {
  const { history = [], operationState: state } = status;
  // The history omits a sync that is running, has failed, or was partial.
  const isInHistory = history.at(-1)?.deployStartedAt === state?.startedAt;
  const last = !isInHistory &&
    hasApplied(state) && {
      ...state?.syncResult,
      deployStartedAt: state?.startedAt,
      initiatedBy: state?.operation?.initiatedBy,
    };
  const syncs = [...history, ...(last ? [last] : [])].map(sync => ({
    ...sync,
    summary: summaryOf(sync, status),
  }));
  const contents = syncs.map(it => [revisionsOf(it), sourcesOf(it)]);
  return syncs
    .filter((_, n) => !isDeepStrictEqual(contents[n], contents[n - 1]))
    .map((sync, n, all) => {
      const { summary, deployStartedAt: at, initiatedBy = {} } = sync;
      const promotionId =
        findPromotion(sync) ??
        (at === state?.startedAt && findPromotion(state?.operation));
      // Only the last operation has results. Argo CD syncs automatically only if resources differ.
      const changedResources =
        state && at === state.startedAt
          ? hasChanged(state, isInHistory)
          : initiatedBy.automated || undefined;
      const paths = sourcesOf(sync).flatMap(({ path }) => path ?? []);
      return {
        from: listRevisions(all[n - 1]?.summary),
        to: listRevisions(summary),
        ...pickSet({
          at: at && new Date(at).toISOString(),
          paths: paths.length > 0 && paths,
          promotionId,
          by: !promotionId && initiatedBy.username,
        }),
        ...(changedResources !== undefined && { changedResources }),
      };
    })
    .slice(-MAX_APPLIED_CHANGES);
}

/** A sync that fails in a later wave or hook has still changed the cluster. */
function hasApplied({
  phase,
  operation,
  syncResult,
}: Partial<OperationState> = {}) {
  return (
    !operation?.sync?.dryRun &&
    (phase === 'Succeeded' ||
      syncResult?.resources?.some(it => !it.hookType && it.status === 'Synced'))
  );
}

/**
 * Whether a sync changed any resource, or undefined if that is unknown. A new
 * revision does not prove it: a manual or self-healing sync takes the head of
 * the branch, even if that commit does not affect the Application.
 *
 * @param isInHistory - false for a sync that only restores some resources
 */
function hasChanged(state: OperationState, isInHistory: boolean) {
  if (state.operation?.sync?.resources?.length) {
    return isInHistory ? undefined : false;
  }
  const results = state.syncResult?.resources?.filter(it => !it.hookType) ?? [];
  // The messages are the output of `kubectl apply`. A server-side apply does not say.
  const verbs = results.map(it => it.message?.split(' ').at(-1) ?? '');
  if (verbs.length > 0 && verbs.every(verb => verb === 'unchanged')) {
    return false;
  }
  const isStated = verbs.some(it => /^(configured|created|pruned)$/.test(it));
  return isStated || state.operation?.initiatedBy?.automated || undefined;
}

function listRevisions(sync: AppliedSync | undefined): string[] {
  return sync?.drySHA ? [sync.drySHA] : (sync?.revisions ?? []);
}

function summaryOf(
  sync: Revisions & Sources,
  status: NonNullable<Application['status']>,
): AppliedSync {
  const revisions = revisionsOf(sync);
  const { drySHA, hydratedSHA } =
    status.sourceHydrator?.lastSuccessfulOperation ?? {};
  return {
    revisions,
    // Inline Helm values can be large.
    sources: sourcesOf(sync).map(
      ({ repoURL, chart, targetRevision, kustomize, helm }) => ({
        repoURL,
        chart,
        targetRevision,
        kustomize: kustomize && { images: kustomize.images },
        helm: helm && { parameters: helm.parameters },
      }),
    ),
    drySHA: revisions[0] === hydratedSHA ? drySHA : undefined,
  };
}
