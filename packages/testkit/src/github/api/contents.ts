import { z } from 'zod';
import { Query, Schemas } from '../types';
import { withPull } from './pulls';
import { notFound, ok } from './responses';
import { ApiRequest, Routes } from './routes';

type Repository = Pick<
  Schemas['full-repository'],
  | 'node_id'
  | 'default_branch'
  | 'permissions'
  | 'allow_merge_commit'
  | 'allow_squash_merge'
  | 'allow_rebase_merge'
>;

const contentQuery = z.strictObject({
  ref: z.string().default('main'),
}) satisfies z.ZodType<Query<'repos/get-content'>>;

const commitsQuery = z.strictObject({
  sha: z.string().default('main'),
  per_page: z.coerce.number().max(100).default(30),
}) satisfies z.ZodType<Query<'repos/list-commits'>>;

export const contentRoutes: Routes = {
  'GET /repos/{owner}/{repo}': ({ repository: { mergeMethods }, params }) =>
    ok<Repository>({
      node_id: `R_${params.owner}/${params.repo}`,
      default_branch: 'main',
      permissions: { admin: false, pull: true, push: true },
      allow_merge_commit: mergeMethods.includes('merge'),
      allow_squash_merge: mergeMethods.includes('squash'),
      allow_rebase_merge: mergeMethods.includes('rebase'),
    }),
  'GET /repos/{owner}/{repo}/contents/{path}': getContent,
  'GET /repos/{owner}/{repo}/commits': listCommits,
  'GET /repos/{owner}/{repo}/pulls/{pull_number}/commits': withPull(
    async ({ base, head }, { repository }) =>
      ok(await log(repository, '--reverse', `${base}..${head}`)),
  ),
};

/** Supports only the raw media type, which Backstage's URL reader requests. */
function getContent({ repository, params, query }: ApiRequest) {
  const { ref } = contentQuery.parse(query);
  return repository.content(params.path, ref).then(ok, notFound);
}

async function listCommits({ repository, query }: ApiRequest) {
  const { sha: branch, per_page: limit } = commitsQuery.parse(query);
  const head = await repository.head(branch);
  if (!head) {
    return notFound();
  }
  return ok(await log(repository, `-${limit}`, head));
}

async function log(repository: ApiRequest['repository'], ...range: string[]) {
  const text = await repository.git(
    'log',
    '-z',
    '--format=%H %T %P%n%B',
    ...range,
  );
  return text
    .split('\0')
    .filter(Boolean)
    .map(entry => {
      const [hashes, ...lines] = entry.trimEnd().split('\n');
      const [sha, tree, ...parents] = hashes.trim().split(' ');
      return {
        sha,
        parents: parents.map(parent => ({ sha: parent })),
        commit: {
          message: lines.join('\n'),
          tree: { sha: tree },
          verification: repository.verification(sha),
        },
      };
    });
}
