import { z } from 'zod';
import type { ForgeResponse } from '../../forges/pullRequestContract';
import { SimulatedRepository } from '../SimulatedRepository';
import { StoredPull } from '../storedPulls';
import { Body, Query, Schemas } from '../types';
import {
  created,
  invalidField,
  notFound,
  ok,
  validationFailed,
} from './responses';
import { ApiRequest, Handler, pageOf, pageQuery, Routes } from './routes';

type Branch = Pick<Schemas['pull-request']['head'], 'label' | 'ref' | 'sha'>;
type PullSummary = Pick<
  Schemas['pull-request-simple'],
  | 'id'
  | 'node_id'
  | 'number'
  | 'html_url'
  | 'state'
  | 'title'
  | 'body'
  | 'draft'
  | 'merged_at'
  | 'merge_commit_sha'
> & { head: Branch; base: Branch };
type PullDetails = PullSummary &
  Pick<Schemas['pull-request'], 'merged' | 'mergeable' | 'mergeable_state'> & {
    merged_by: Pick<Schemas['simple-user'], 'login'> | null;
    auto_merge: Pick<NonNullable<Schemas['auto-merge']>, 'merge_method'> | null;
  };

const listQuery = pageQuery.extend({
  state: z.enum(['open', 'closed', 'all']).default('open'),
  head: z.string().optional(),
  base: z.string().optional(),
  sort: z.literal('created').optional(),
  direction: z.literal('desc').optional(),
}) satisfies z.ZodType<Query<'pulls/list'>>;

const createBody = z.strictObject({
  title: z.string(),
  head: z.string(),
  base: z.string(),
  body: z.string().default(''),
  draft: z.boolean().default(false),
}) satisfies z.ZodType<Body<'pulls/create'>>;

const updateBody = z.strictObject({
  title: z.string().optional(),
  body: z.string().optional(),
  base: z.string().optional(),
  state: z.enum(['open', 'closed']).optional(),
  // Backstage's scaffolder sends these two, and GitHub ignores them.
  head: z.string().optional(),
  draft: z.boolean().optional(),
}) satisfies z.ZodType<Body<'pulls/update'>>;

export const pullRoutes: Routes = {
  'GET /repos/{owner}/{repo}/pulls': list,
  'POST /repos/{owner}/{repo}/pulls': create,
  'GET /repos/{owner}/{repo}/pulls/{pull_number}': withPull(
    async (pull, { repository }) => ok(await details(repository, pull)),
  ),
  'PATCH /repos/{owner}/{repo}/pulls/{pull_number}': withPull(update),
  'GET /repos/{owner}/{repo}/pulls/{pull_number}/files': withPull(listFiles),
};

/** Resolves the pull request of the path, or responds with 404. */
export function withPull(
  handle: (pull: StoredPull, request: ApiRequest) => ReturnType<Handler>,
): Handler {
  return request => {
    const { repository, params } = request;
    const number = Number(params.pull_number ?? params.issue_number);
    const pull = repository.pulls[number - 1];
    return pull ? handle(pull, request) : notFound();
  };
}

async function listFiles(
  { base, head }: StoredPull,
  { repository, query }: ApiRequest,
) {
  const names = await repository.git(
    'diff',
    '--name-only',
    `${base}...${head}`,
  );
  const page = pageOf(
    names.split('\n').filter(Boolean),
    pageQuery.parse(query),
  );
  return ok<Array<Pick<Schemas['diff-entry'], 'filename'>>>(
    page.map(filename => ({ filename })),
  );
}

async function list({ repository, query }: ApiRequest): Promise<ForgeResponse> {
  const { state, head, base, ...page } = listQuery.parse(query);
  const found = repository.pulls.filter(
    pull =>
      (state === 'all' || pull.state === state) &&
      (!head || head === `${repository.owner}:${pull.head}`) &&
      (!base || base === pull.base),
  );
  const pulls = pageOf(found.reverse(), page);
  return ok(await Promise.all(pulls.map(pull => summary(repository, pull))));
}

async function create({
  repository,
  body,
}: ApiRequest): Promise<ForgeResponse> {
  const { owner, pulls } = repository;
  const fields = createBody.parse(body);
  const { base } = fields;
  const head = fields.head.replace(`${owner}:`, '');
  const invalid = (message: string) => validationFailed('PullRequest', message);
  const sha = await repository.head(head);
  const baseSha = await repository.head(base);
  if (!sha || !baseSha) {
    return invalidField('PullRequest', sha ? 'base' : 'head');
  }
  if (repository.openPulls(head).some(pull => pull.base === base)) {
    return invalid(`A pull request already exists for ${owner}:${head}.`);
  }
  if ((await repository.mergeBase(baseSha, sha)) === sha) {
    return invalid(`No commits between ${base} and ${head}`);
  }
  const pull: StoredPull = {
    ...fields,
    number: pulls.length + 1,
    head,
    sha,
    state: 'open',
    comments: [],
  };
  pulls.push(pull);
  return created(await details(repository, pull));
}

async function update(pull: StoredPull, { repository, body }: ApiRequest) {
  const fields = updateBody.parse(body);
  pull.title = fields.title ?? pull.title;
  pull.body = fields.body ?? pull.body;
  pull.base = fields.base ?? pull.base;
  if (fields.state === 'closed') {
    await repository.close(pull.number);
  }
  return ok(await details(repository, pull));
}

async function summary(
  repository: SimulatedRepository,
  pull: StoredPull,
): Promise<PullSummary> {
  const sha = await repository.headOf(pull);
  const baseSha = (await repository.head(pull.base)) ?? '';
  // Read after the last await: a test may merge at any time.
  const { number, head, base, title, body, state, draft, merged } = pull;
  return {
    id: 1000 + number,
    node_id: repository.nodeId(number),
    number,
    title,
    body,
    state,
    draft,
    html_url: repository.pullUrl(number),
    merged_at: merged ? (pull.mergedAt ?? new Date().toISOString()) : null,
    // Before the merge, GitHub reports its test merge commit here.
    merge_commit_sha: merged ?? 'f'.repeat(40),
    head: { label: `${repository.owner}:${head}`, ref: head, sha },
    base: { label: `${repository.owner}:${base}`, ref: base, sha: baseSha },
  };
}

async function details(
  repository: SimulatedRepository,
  pull: StoredPull,
): Promise<PullDetails> {
  if (pull.merged && repository.unreportedMerge > 0) {
    repository.unreportedMerge -= 1;
    return details(repository, { ...pull, state: 'open', merged: undefined });
  }
  const state = await repository.mergeability(pull);
  const common = await summary(repository, pull);
  return {
    ...common,
    merged: common.merged_at !== null,
    merged_by: common.merged_at ? { login: 'ada' } : null,
    mergeable: state === 'unknown' ? null : state !== 'dirty',
    mergeable_state: state,
    auto_merge: pull.autoMerge ? { merge_method: 'merge' } : null,
  };
}
