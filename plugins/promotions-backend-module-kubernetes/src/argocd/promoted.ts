import {
  commitOf,
  outsideLikeness,
  repositoryName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { OutsideRevision } from '@promotions/backstage-plugin-promotions-node';
import { Application, Source, sourcesOf } from './application';
import { SyncContext } from './context';

/** One of the sources must have one of the revisions. */
interface Expectation {
  sources: Array<{ index: number; repository: string }>;
  revisions: string[];
}

/** What the step has to find in the sources of an Application. */
export function expectationsOf(
  { spec }: Application,
  { config, left = [] }: SyncContext,
): Expectation[] {
  const all = spec?.sourceHydrator
    ? [spec.sourceHydrator.drySource]
    : sourcesOf(spec);
  const sources = all.map((source, index) => ({ ...source, index }));
  if (config.revision === false) {
    return [];
  }
  if (config.revision) {
    return [
      {
        sources: sources.map(one => ({ ...one, repository: one.repoURL })),
        revisions: [config.revision],
      },
    ];
  }
  const tracking = sources.filter(
    ({ index, chart }) =>
      !chart &&
      !config.sources?.some(
        update => update.targetRevision && (update.index ?? 0) === index,
      ),
  );
  const pushed = left.filter(one => one.repository && commitOf(one.revision));
  const repositories = new Set(pushed.map(one => one.repository ?? ''));
  return [...repositories].flatMap(repository =>
    inRepository(
      tracking
        .filter(({ repoURL }) => isSameRepository(repoURL, repository))
        .map(source => ({ ...source, repository })),
      pushed.filter(one => one.repository === repository),
    ),
  );
}

function inRepository(
  sources: Array<Source & Expectation['sources'][number]>,
  pushed: OutsideRevision[],
): Expectation[] {
  const newest = new Map(pushed.map(one => [one.branch, one.revision]));
  const byBranch = sources.flatMap(source => {
    const branch = source.targetRevision?.replace(/^refs\/heads\//, '') ?? '';
    const revision = newest.get(branch);
    return revision ? [{ sources: [source], revisions: [revision] }] : [];
  });
  if (byBranch.length > 0 || sources.length === 0) {
    return byBranch;
  }
  // `HEAD` can be any branch. A tag counts only if no branch was pushed.
  if (newest.size > 1) {
    newest.delete(undefined);
  }
  return [{ sources, revisions: [...newest.values()] }];
}

/** Ignores the host: Argo CD often uses SSH, or an internal address. */
function isSameRepository(a: string, b: string): boolean {
  return repositoryName(a).toLowerCase() === repositoryName(b).toLowerCase();
}

/** Returns a promoted revision that none of the `revisions` of the sources has. */
export async function findMissing(
  expectations: Expectation[],
  revisions: string[],
  context: SyncContext,
): Promise<string | undefined> {
  for (const expectation of expectations) {
    if (!(await isMet(expectation, revisions, context))) {
      return expectation.revisions.at(-1);
    }
  }
  return undefined;
}

async function isMet(
  { sources, revisions: expected }: Expectation,
  revisions: string[],
  context: SyncContext,
): Promise<boolean> {
  const actual = sources.map(({ index, repository }) => ({
    repository,
    commit: revisions[index] ?? '',
  }));
  const isExact = actual.some(({ commit }) =>
    expected.some(one => outsideLikeness(commit, one) > 0),
  );
  if (isExact) {
    return true;
  }
  // On a shared branch, somebody else's commit may be on top of the promoted one.
  const among = expected.flatMap(one => commitOf(one) ?? []);
  for (const source of among.length > 0 ? actual : []) {
    if (
      commitOf(source.commit) &&
      (await context.commitsIn?.({ ...source, among }))?.length
    ) {
      return true;
    }
  }
  return false;
}
