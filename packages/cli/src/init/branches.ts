import {
  namesProduction,
  rankOf,
  withoutEnvironment,
  wordsOf,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { gitIn } from './checkout';
import { Checkout, Draft, Stage } from './model';

/** Hashes and version tags, to which no promotion can push. */
const PINNED = /^([0-9a-f]{7,64}|v?\d+\.\d+.*)$|^refs\/tags\/|[*{]/;

export function branchOf({ controllers }: Stage, { branch }: Checkout) {
  const revision = controllers.find(it => it.revision)?.revision;
  return revision && !PINNED.test(revision) ? revision : branch;
}

/** The word of a branch's name that names an environment, such as `dev`. */
export function environmentIn(branch: string): string | undefined {
  const words = wordsOf(branch);
  return words.find(word => rankOf([word]) === Math.max(0, rankOf(words)));
}

/** The last `--stage` is production, unless it and its branch name an earlier environment. */
export function endsInProduction(stage: string, branch: string): boolean {
  const word = environmentIn(branch);
  return (
    !word ||
    namesProduction([word]) ||
    rankOf([word]) !== rankOf(wordsOf(stage))
  );
}

/** The environment branches that no stage pushes to, but that have a stage's file. */
export async function otherBranches({ checkout, stages }: Draft) {
  const git = gitIn(checkout.root);
  const files = stages.flatMap(({ fields }) => fields.map(it => it.file));
  const refs = await git('branch', '--all', '--format=%(refname)');
  // Without its environment word, the name must be empty, a usual prefix as in
  // `env/prod`, or like that of a stage's branch. Other branches, such as
  // `fix-prod-login`, are for work in progress.
  const own = stages.map(it => withoutEnvironment(it.branch));
  const forms = ['', 'env', 'deploy', 'release', ...own];
  const found = [];
  for (const ref of refs?.split('\n') ?? []) {
    const [, branch = ''] =
      /^refs\/(?:heads|remotes\/origin)\/(.+)/.exec(ref) ?? [];
    if (
      environmentIn(branch) &&
      forms.includes(withoutEnvironment(branch)) &&
      !stages.some(it => it.branch === branch)
    ) {
      const names = await git('ls-tree', '--name-only', ref, '--', ...files);
      found.push(...(names ? [branch] : []));
    }
  }
  const reason = "is a branch with a stage's file";
  return unique(found).map(path => ({ path, reason }));
}
