import { z } from 'zod';
import { Query, Schemas } from '../types';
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
type Commit = Pick<Schemas['commit'], 'sha'> & {
  commit: { tree: Pick<Schemas['commit']['commit']['tree'], 'sha'> };
};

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
  const log = await repository.git('log', `-${limit}`, '--format=%H %T', head);
  return ok(
    log.split('\n').map((line): Commit => {
      const [sha, tree] = line.split(' ');
      return { sha, commit: { tree: { sha: tree } } };
    }),
  );
}
