import { readVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { Access } from '../git/environment';
import { git, GitCall, gitOutput } from '../git/Git';
import { GitContext } from '../sources/config';
import { RepositoryCache } from '../sources/RepositoryCache';
import { pathspecs } from './paths';
import { SkippedRevision } from './selectCommits';

/** Maximum number of tags that one poll examines. */
const MAX_SCANNED_TAGS = 200;
const PAGE_SIZE = 20;

interface Tag {
  tag: string;
  /** Commit hash. */
  commit: string;
}

/**
 * Selects the highest candidates that change the subscription's paths and that
 * the pipeline did not cause itself. All lists of tags are lowest first.
 *
 * @returns `unread`: the number of lower candidates that were not examined
 */
export async function selectTags<T extends Tag>(
  cache: RepositoryCache,
  access: Access,
  context: GitContext,
  { all, candidates, limit }: { all: T[]; candidates: T[]; limit: number },
): Promise<{ selected: T[]; skipped: SkippedRevision[]; unread: number }> {
  const { attribute, config } = context;
  const selected: T[] = [];
  const skipped: SkippedRevision[] = [];
  const queue = candidates.slice(-MAX_SCANNED_TAGS).reverse();
  while (queue.length > 0 && selected.length < limit) {
    const page = queue.splice(0, skipped.length > 0 ? PAGE_SIZE : limit);
    const unchanged = await findUnchanged(cache, access, context, page, all);
    const attributions = await attribute?.(
      page.map(({ tag, commit }) => ({ repository: config.url, tag, commit })),
    );
    for (const [index, tag] of page.entries()) {
      const reason = unchanged.has(tag)
        ? `no change to ${config.paths.join(', ')} since the previous version`
        : attributions?.[index].skip;
      if (selected.length === limit) {
        break;
      } else if (reason) {
        skipped.push({ name: tag.tag, reason });
      } else {
        selected.push(tag);
      }
    }
  }
  const unread = candidates.length - selected.length - skipped.length;
  return { selected: selected.reverse(), skipped, unread };
}

/**
 * Compares each tag with the previous version, because a release tag usually
 * points at a commit that changes nothing of interest itself.
 */
async function findUnchanged(
  cache: RepositoryCache,
  access: Access,
  { config: { paths }, signal }: GitContext,
  tags: Tag[],
  all: Tag[],
): Promise<Set<Tag>> {
  if (paths.length === 0) {
    return new Set();
  }
  const previous = tags.map(tag => previousVersion(tag, all));
  const fetched = [
    ...new Set([...tags, ...previous.flatMap(tag => tag ?? [])]),
  ];
  const refs = fetched.map(({ tag }) => `refs/tags/${tag}`);
  return cache.fetchAll(
    access,
    { refs, detail: 'trees', signal },
    async (cwd, hashes) => {
      const call = { cwd, signal };
      const unchanged = new Set<Tag>();
      for (const [index, tag] of tags.entries()) {
        const before = previous[index];
        const { code } = await git(
          [
            'diff-tree',
            '-r',
            '--quiet',
            '--no-renames',
            before ? hashes[fetched.indexOf(before)] : await emptyTree(call),
            hashes[fetched.indexOf(tag)],
            '--',
            ...pathspecs(paths),
          ],
          { ...call, answers: [1] },
        );
        if (code === 0) {
          unchanged.add(tag);
        }
      }
      return unchanged;
    },
  );
}

/** A release is compared with the previous release, not with its candidates. */
function previousVersion(tag: Tag, all: Tag[]): Tag | undefined {
  const isPrerelease = (each: Tag) => readVersion(each.tag)?.isPrerelease;
  return all
    .slice(0, all.indexOf(tag))
    .reverse()
    .find(lower => isPrerelease(tag) || !isPrerelease(lower));
}

function emptyTree(call: GitCall): Promise<string> {
  return gitOutput(['hash-object', '-t', 'tree', '--stdin'], {
    ...call,
    input: '',
  });
}
