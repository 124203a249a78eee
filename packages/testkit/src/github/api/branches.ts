import { Schemas } from '../types';
import { ok } from './responses';
import { ApiRequest, pageOf, pageQuery, Routes } from './routes';

type Branch = Pick<
  Schemas['branch-with-protection'],
  'name' | 'protected' | 'protection'
>;
type Rule = Schemas['repository-rule-required-status-checks'];

export const branchRoutes: Routes = {
  'GET /repos/{owner}/{repo}/branches/{branch}': getBranch,
  'GET /repos/{owner}/{repo}/rules/branches/{branch}': listRules,
  'GET /repos/{owner}/{repo}/rulesets/{ruleset_id}': getRuleset,
};

function getBranch({ repository, params }: ApiRequest) {
  const contexts = repository.requiredChecks.protection;
  const enabled = contexts.length > 0;
  return ok<Branch>({
    name: params.branch,
    protected: enabled,
    protection: {
      enabled,
      required_status_checks: {
        enforcement_level: enabled ? 'everyone' : 'off',
        contexts,
        checks: contexts.map(context => ({ context, app_id: null })),
      },
    },
  });
}

function listRules({ repository, query }: ApiRequest) {
  const contexts = repository.requiredChecks.ruleset;
  const rule: Rule = {
    type: 'required_status_checks',
    parameters: {
      strict_required_status_checks_policy: false,
      required_status_checks: contexts.map(context => ({ context })),
    },
  };
  const rules = [...(contexts.length > 0 ? [rule] : []), ...repository.rules];
  const page = pageOf(rules, pageQuery.parse(query));
  return ok(page.map(each => ({ ...each, ruleset_id: 1 })));
}

function getRuleset({ repository }: ApiRequest) {
  return ok<Pick<Schemas['repository-ruleset'], 'current_user_can_bypass'>>({
    current_user_can_bypass: repository.mayBypass ? 'always' : 'never',
  });
}
