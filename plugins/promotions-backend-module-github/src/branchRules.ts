import { MergeMethod } from '@promotions/backstage-plugin-promotions-node';
import { GithubApi } from './GithubApi';
import { readList } from './readList';
import { branchRulesSchema, repositorySchema } from './responses';

/** Returns the rules of the branch's rulesets, if the credentials can read them. */
export function readRules(api: GithubApi, branch: string) {
  const path = `/rules/branches/${encodeURIComponent(branch)}`;
  return readList(api, { path }, branchRulesSchema);
}

/**
 * Returns the methods that the repository and its rulesets allow. Classic
 * branch protection is readable only by administrators.
 */
export async function mergeMethods(
  api: GithubApi,
  branch: string,
): Promise<MergeMethod[]> {
  const settings = await api.askIfAllowed({ path: '' }, repositorySchema);
  const rules = (await readRules(api, branch)) ?? [];
  const isLinear = rules.some(({ type }) => type === 'required_linear_history');
  const enabled = {
    merge: isLinear ? false : settings?.allow_merge_commit,
    squash: settings?.allow_squash_merge,
    rebase: settings?.allow_rebase_merge,
  };
  return (['merge', 'squash', 'rebase'] as const).filter(
    method =>
      enabled[method] !== false &&
      rules.every(
        ({ parameters }) =>
          parameters?.allowed_merge_methods?.includes(method) ?? true,
      ),
  );
}

export async function hasRule(api: GithubApi, branch: string, type: string) {
  const rules = (await readRules(api, branch)) ?? [];
  return rules.some(rule => rule.type === type);
}
