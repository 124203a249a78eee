import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { git } from '../../git/git';
import { Body, Schemas } from '../types';
import { created, ok, refuse } from './responses';
import { ApiRequest, Routes } from './routes';

type GitObject = Pick<Schemas['short-blob'], 'sha'>;
type Ref = Pick<Schemas['git-ref'], 'ref'>;

const hash = z.string().regex(/^[0-9a-f]{40}$/);

const blobBody = z.object({
  content: z.string(),
  encoding: z.enum(['utf-8', 'base64']).default('utf-8'),
}) satisfies z.ZodType<Body<'git/create-blob'>>;

const treeBody = z.strictObject({
  base_tree: hash,
  tree: z.array(
    z.strictObject({
      path: z.string(),
      mode: z.enum(['100644', '100755', '120000']),
      sha: hash,
    }),
  ),
}) satisfies z.ZodType<Body<'git/create-tree'>>;

const commitBody = z.object({
  message: z.string(),
  tree: hash,
  parents: z.array(hash).default([]),
}) satisfies z.ZodType<Body<'git/create-commit'>>;

const createRefBody = z.strictObject({
  ref: z.string().startsWith('refs/'),
  sha: hash,
}) satisfies z.ZodType<Body<'git/create-ref'>>;

const updateRefBody = z.strictObject({
  sha: hash,
  force: z.boolean().default(false),
}) satisfies z.ZodType<Body<'git/update-ref'>>;

export const gitDatabaseRoutes: Routes = {
  'POST /repos/{owner}/{repo}/git/blobs': createBlob,
  'POST /repos/{owner}/{repo}/git/trees': createTree,
  'POST /repos/{owner}/{repo}/git/commits': createCommit,
  'POST /repos/{owner}/{repo}/git/refs': createRef,
  'PATCH /repos/{owner}/{repo}/git/refs/{ref}': updateRef,
};

async function createBlob({ repository, body }: ApiRequest) {
  const { content, encoding } = blobBody.parse(body);
  const sha = await git(['hash-object', '-w', '--stdin'], {
    cwd: repository.directory,
    input: Buffer.from(content, encoding),
  });
  return created<GitObject>({ sha: sha.trim() });
}

async function createTree({ repository, body }: ApiRequest) {
  const { base_tree: base, tree } = treeBody.parse(body);
  const directory = await mkdtemp(join(tmpdir(), 'promotions-index-'));
  const env = { GIT_INDEX_FILE: join(directory, 'index') };
  const call = { cwd: repository.directory, env };
  const input = tree.map(({ mode, sha, path }) => `${mode} ${sha}\t${path}\0`);
  try {
    await git(['read-tree', base], call);
    await git(['update-index', '-z', '--index-info'], {
      ...call,
      input: input.join(''),
    });
    const sha = await git(['write-tree'], call);
    return created<GitObject>({ sha: sha.trim() });
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function createCommit({ repository, body }: ApiRequest) {
  const { tree, parents, message } = commitBody.parse(body);
  const options = [...parents.flatMap(parent => ['-p', parent]), '-m', message];
  const sha = await repository.git('commit-tree', tree, ...options);
  const isCustom = ['author', 'committer', 'signature'].some(
    key => key in (body as object),
  );
  if (repository.isApp && !isCustom) {
    repository.verified.add(sha);
  }
  return created({ sha, verification: repository.verification(sha) });
}

async function createRef({ repository, body }: ApiRequest) {
  const { ref, sha } = createRefBody.parse(body);
  // The empty old value makes git refuse a ref that exists.
  await repository.git('update-ref', ref, sha, '');
  return created<Ref>({ ref });
}

async function updateRef({ repository, params, body }: ApiRequest) {
  const { sha, force } = updateRefBody.parse(body);
  const ref = `refs/${params.ref}`;
  const old = await repository.git('rev-parse', '--verify', ref);
  if (!force && (await repository.mergeBase(old, sha)) !== old) {
    return refuse(422, 'Update is not a fast forward');
  }
  await repository.git('update-ref', ref, sha, old);
  return ok<Ref>({ ref });
}
