import {
  commitOf,
  isSameRepository,
  outsideLikeness,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  OutsideRevision,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';

/** A source that a controller deploys. */
export interface TrackedSource {
  /** Its position among the revisions that the controller reports. */
  index: number;
  repository: string;
  /** The branch, tag, version range or commit that it follows. */
  ref?: string;
}

/** One of the sources must have one of the revisions. */
export interface Expectation {
  sources: TrackedSource[];
  revisions: string[];
}

type CommitsIn = StepContext<unknown>['commitsIn'];

type Delivery = Pick<
  StepContext<unknown>,
  'stage' | 'alias' | 'freight' | 'target'
>;

/** Steps that neither start nor wait for work in another system. */
const STEP_WITHOUT_EXTERNAL_WORK =
  /^(git-|argocd-|flux-|set-|notify$|compose-output$)/;

const VERSION = /\d\.[\dx*]|^v?\d+$|^\*$/;

/** Expects the commits that earlier steps pushed to the repositories of the sources. */
export function expectPushed(
  sources: TrackedSource[],
  published: OutsideRevision[] = [],
  {
    isBranchRequired = false,
    delivery,
  }: {
    isBranchRequired?: boolean;
    delivery?: Delivery;
  } = {},
): Expectation[] {
  const pushed = published.filter(
    item => item.repository && commitOf(item.revision),
  );
  const repositories = new Set(pushed.map(item => item.repository ?? ''));
  return [...repositories].flatMap(repository => {
    const newest = new Map(
      pushed
        .filter(item => item.repository === repository)
        .map(item => [item.branch, item.revision]),
    );
    const candidates = sources
      .filter(source => isSameRepository(source.repository, repository))
      .map(source => ({ ...source, repository }));
    const byBranch = candidates.flatMap(source => {
      const branch = source.ref?.replace(/^refs\/heads\//, '') ?? '';
      const revision = newest.get(branch);
      return revision ? [{ sources: [source], revisions: [revision] }] : [];
    });
    const isIndirect = delivery && hasOtherRoute(delivery, repository);
    const moving = candidates.filter(
      source => !isPinned(source) && !(isIndirect && namesBranch(source)),
    );
    if (byBranch.length > 0 || isBranchRequired || moving.length === 0) {
      return byBranch;
    }
    // `HEAD` can be any branch. A tag counts only if no branch was pushed.
    if (newest.size > 1) {
      newest.delete(undefined);
    }
    return [{ sources: moving, revisions: [...newest.values()] }];
  });
}

/**
 * Whether the version can reach a branch that the promotion did not push to: it
 * is a commit of that repository, or a step after the push lets CI deliver it.
 * Otherwise, syncing that branch would deploy nothing of the version.
 */
export function hasOtherRoute(
  { stage, alias, freight, target }: Delivery,
  repository: string,
): boolean {
  const steps = stage.promotion.steps.filter(
    step => step.target === target?.name,
  );
  const earlier = steps.slice(
    0,
    steps.findIndex(({ id }) => id === alias),
  );
  const push = earlier.findLastIndex(({ uses }) => uses === 'git-push');
  return (
    earlier
      .slice(push + 1)
      .some(({ uses }) => !STEP_WITHOUT_EXTERNAL_WORK.test(uses)) ||
    freight
      .flatMap(({ artifacts }) => artifacts)
      .some(
        item =>
          item.kind === 'commit' &&
          isSameRepository(item.repository, repository),
      )
  );
}

function namesBranch({ ref }: TrackedSource): boolean {
  return Boolean(ref) && ref !== 'HEAD';
}

/**
 * Whether a source is pinned to a commit or a version. Such a source is not expected
 * to contain the pushed commit, because the push often edits the pin itself.
 */
export function isPinned({ ref = '' }: Pick<TrackedSource, 'ref'>): boolean {
  return commitOf(ref) !== undefined || VERSION.test(ref);
}

/** Returns a promoted revision that none of the `revisions` of the sources has. */
export async function findMissing(
  expectations: Expectation[],
  revisions: string[],
  commitsIn: CommitsIn,
): Promise<string | undefined> {
  for (const expectation of expectations) {
    if (!(await isMet(expectation, revisions, commitsIn))) {
      return expectation.revisions.at(-1);
    }
  }
  return undefined;
}

/**
 * Describes a missing revision. The message names two possible causes, because
 * `commitsIn` also omits a commit if a later one has replaced its version.
 */
export function describeMissing(at: string, missing: string): string {
  return `is at ${at}, which does not contain the promoted revision ${missing}, or has another version than the promoted one.`;
}

export const IF_VERSION_CHANGED =
  'If a later commit changed the version, revert it or promote again.';

async function isMet(
  { sources, revisions: expected }: Expectation,
  revisions: string[],
  commitsIn: CommitsIn,
): Promise<boolean> {
  const isExact = sources.some(({ index }) =>
    expected.some(item => outsideLikeness(revisions[index] ?? '', item) > 0),
  );
  if (isExact) {
    return true;
  }
  // On a shared branch, another commit may be on top of the promoted one.
  const among = expected.flatMap(item => commitOf(item) ?? []);
  for (const { index, repository } of among.length > 0 ? sources : []) {
    const commit = commitOf(revisions[index] ?? '');
    if (
      repository &&
      commit &&
      (await commitsIn?.({ repository, commit, among }))?.length
    ) {
      return true;
    }
  }
  return false;
}
