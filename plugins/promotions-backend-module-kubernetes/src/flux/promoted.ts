import { commitOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { expectationsOf, findMissing } from '../argocd/promoted';
import { ReconcileContext } from './context';

/** Returns the promoted revision that none of the names of one artifact contains. */
export type PromotedCheck = (
  ...revisions: Array<string | undefined>
) => Promise<string | undefined>;

/**
 * Applies the rules of `argocd-sync` to a Flux source. Returns undefined if the
 * promotion expects nothing of it.
 *
 * @param source - its URL if it is a git repository, and any revision of it
 */
export function promotedCheck(
  context: ReconcileContext,
  source: { url?: string; revision?: string },
): PromotedCheck | undefined {
  const { url = '', revision } = source;
  const expectations = expectationsOf(
    {
      metadata: { name: context.config.name },
      spec: { source: { repoURL: url, targetRevision: branchOf(revision) } },
    },
    context,
  );
  if (expectations.length === 0) {
    return undefined;
  }
  const commitsIn: ReconcileContext['commitsIn'] = async query =>
    (url &&
      (await context.commitsIn?.({
        ...query,
        commit: commitOf(query.commit) ?? query.commit,
      }))) ||
    [];
  return async (first, ...others) => {
    let missing: string | undefined;
    for (const name of [first, ...others]) {
      missing = await findMissing(expectations, [name ?? ''], {
        ...context,
        commitsIn,
      });
      if (!missing) {
        break;
      }
    }
    return missing;
  };
}

/** For a source that cannot be read: the repository to whose branch of that name a step pushed. */
export function pushedRepository(
  { left = [] }: ReconcileContext,
  revision: string | undefined,
): string | undefined {
  const branch = branchOf(revision);
  return left.findLast(one => branch && one.branch === branch)?.repository;
}

function branchOf(revision = ''): string | undefined {
  return /^(?:refs\/heads\/)?(.+)@/.exec(revision)?.[1];
}
