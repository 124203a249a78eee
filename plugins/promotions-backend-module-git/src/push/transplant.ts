import { writeCommit } from '../git/commitObject';
import { Committer } from '../git/identity';
import { GitCall } from '../git/Git';
import { WorkRepository } from '../git/WorkRepository';
import { Commit } from './commits';

/**
 * Recreates commits on top of another one, with one git process and without a
 * working tree. Files are replaced, not merged, so the caller must have ruled
 * out conflicts. Each result is the commit that `git-commit` would create there.
 */
export async function transplant(
  {
    repository,
    committer: signer,
  }: { repository: WorkRepository; committer: Committer },
  onto: string,
  commits: Commit[],
  call: Partial<GitCall>,
): Promise<Commit[]> {
  const first = commits.findIndex(
    ({ parent }, index) => parent !== (commits[index - 1]?.hash ?? onto),
  );
  if (first < 0) {
    return commits;
  }
  // The commits before `first` already have the right parents, and stay unchanged. The
  // rest are recreated on top of them.
  const created = commits.slice(0, first);
  const moved = commits.slice(first);
  const tip = () => created.at(-1)?.hash ?? onto;
  const trees = await writeTrees(repository, tip(), moved, call);
  for (const [index, commit] of moved.entries()) {
    const parent = tip();
    const { author, committer, message } = commit;
    const text = `tree ${trees[index]}\nparent ${parent}\nauthor ${author}\ncommitter ${committer}\n\n${message}`;
    const hash = await writeCommit(repository, text, signer);
    created.push({ ...commit, hash, parent });
  }
  return created;
}

/** `git fast-import` cannot sign, so only the trees of its commits are used. */
async function writeTrees(
  repository: WorkRepository,
  onto: string,
  commits: Commit[],
  call: Partial<GitCall>,
): Promise<string[]> {
  const commands = commits.flatMap(({ committer, changes }, index) => [
    'commit refs/promotions/trees',
    `committer ${committer}`,
    'data 0',
    ...(index === 0 ? [`from ${onto}`] : []),
    // Deletions first, because a file can replace a directory.
    ...changes
      .filter(({ mode }) => Number(mode) === 0)
      .map(({ path }) => `D ${quote(path)}`),
    ...changes
      .filter(({ mode }) => Number(mode) !== 0)
      .map(({ path, mode, blob }) => `M ${mode} ${blob} ${quote(path)}`),
    'ls ""',
    '',
  ]);
  const output = await repository.output(
    ['fast-import', '--quiet', '--force'],
    { ...call, input: `${commands.join('\n')}\n` },
  );
  return [...output.matchAll(/^040000 tree (\w+)/gm)].map(([, tree]) => tree);
}

function quote(path: string): string {
  return `"${path.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;
}
