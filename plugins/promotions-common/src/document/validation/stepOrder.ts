import { usedBundle } from '../checks/steps/context';
import { MAX_PROMOTION_STEPS } from '../checks/steps/promotion';
import { Cursor } from '../Cursor';
import { MAX_NESTING } from '../normalizeSteps';
import { isCustomStep } from '../ownKinds';
import { Path } from '../path';

/** Steps that set values by key. */
export const UPDATES = [
  'env',
  'json',
  'properties',
  'tfvars',
  'toml',
  'yaml',
].map(format => `${format}-update`);
/** Steps that change a file that must already exist. */
const EDITS = [...UPDATES, 'helm-update-chart', 'kustomize-set-image'];
const NEED_CLONE = ['git-clear', 'git-commit', 'git-push', 'git-tag'];
const NEED_FILES = [
  ...EDITS,
  'json-parse',
  'toml-parse',
  'yaml-parse',
  'kustomize-build',
];
const CREATE_FILES = ['git-clone', 'file-write', 'helm-template'];

/**
 * Finds a missing clone, commit or push in the steps of a promotion or task. A
 * custom step is assumed to do whatever is missing.
 */
export function missingGitSteps(
  declared: Cursor[],
  bundles: Cursor,
): Array<{ path: Path; message: string }> {
  const steps = flatten(declared, bundles);
  const names = steps.map(({ text = '' }) => text);
  const indexes = (kinds: string[], orCustom = false) =>
    [...names.keys()].filter(
      at => kinds.includes(names[at]) || (orCustom && isCustomStep(names[at])),
    );
  const firstBefore = (kinds: string[], providers: string[]) => {
    const [provider = Infinity] = indexes(providers, true);
    return indexes(kinds).find(at => at < provider);
  };
  const firstAfter = (kinds: string[], consumers: string[]) => {
    const consumer = indexes(consumers, true).at(-1) ?? -1;
    return indexes(kinds).find(at => at > consumer);
  };
  const found: Array<[number | undefined, string]> = [
    [
      firstBefore(NEED_FILES, CREATE_FILES) ??
        firstBefore(NEED_CLONE, ['git-clone']),
      'No repository is cloned before this step, so it fails. Add `git-clone` before it.',
    ],
    [
      // Later steps can also use the file without a commit.
      firstAfter(
        EDITS,
        [...new Set(names)].filter(
          name => !isCustomStep(name) && ![...EDITS, 'git-push'].includes(name),
        ),
      ),
      'This change is never committed, so it is lost. Add `git-commit` and `git-push` after it.',
    ],
    [
      firstAfter(['git-commit'], ['git-push', 'git-tag']),
      'This commit is never pushed, so the repository does not change. Add `git-push` after it.',
    ],
  ];
  return found.flatMap(([at, message]) =>
    at === undefined ? [] : { path: steps[at].path, message },
  );
}

/** Returns the `uses` of each step, with bundles expanded. */
function flatten(declared: Cursor[], bundles: Cursor): Cursor[] {
  const flat: Cursor[] = [];
  const add = (steps: Cursor[], depth: number) => {
    for (const step of steps) {
      const bundle = usedBundle(step);
      if (bundle === undefined || depth === MAX_NESTING) {
        flat.push(step.get('uses'));
      } else if (flat.length < MAX_PROMOTION_STEPS) {
        add(bundles.get(bundle).get('steps').items(), depth + 1);
      }
    }
  };
  add(declared, 0);
  return flat;
}
