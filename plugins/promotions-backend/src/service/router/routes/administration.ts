import { RuleReviewer } from '../../../fleet/calendar/RuleReviewer';
import { canonicalRef } from '../../../lib/entityRef';
import { Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

const RULES_PAGE_SIZE = 50;

/** Handlers for freezes, policies, environments and their change log. */
export function administrationHandlers({
  engine,
  store,
  fleet,
  changes,
}: HandlerSources): Handlers {
  const reviewer = new RuleReviewer(fleet, changes.access);
  return {
    async listFreezes({ caller, query: { limit = RULES_PAGE_SIZE, cursor } }) {
      const page = await engine.listFreezes({ limit, cursor });
      return { ...page, items: await reviewer.review(caller, page.items) };
    },

    async createFreeze({ caller, actor, body }) {
      const freeze = await engine.createFreeze(body, actor);
      return (await reviewer.review(caller, [freeze], body))[0];
    },

    async updateFreeze({ caller, actor, params, body }) {
      const freeze = await engine.updateFreeze(params.freezeId, body, actor);
      return (await reviewer.review(caller, [freeze], body))[0];
    },

    deleteFreeze: ({ actor, params }) =>
      engine.deleteFreeze(params.freezeId, actor),

    async listPolicies({ caller, query: { limit = RULES_PAGE_SIZE, cursor } }) {
      const page = await engine.listPolicies({ limit, cursor });
      return { ...page, items: await reviewer.review(caller, page.items) };
    },

    async createPolicy({ caller, actor, body }) {
      const policy = await engine.createPolicy(body, actor);
      return (await reviewer.review(caller, [policy], body))[0];
    },

    async updatePolicy({ caller, actor, params, body }) {
      const policy = await engine.updatePolicy(params.policyId, body, actor);
      return (await reviewer.review(caller, [policy], body))[0];
    },

    deletePolicy: ({ actor, params }) =>
      engine.deletePolicy(params.policyId, actor),

    listEnvironments: () => engine.listEnvironments(),

    createEnvironment: ({ actor, body }) =>
      engine.createEnvironment(body, actor),

    updateEnvironment: ({ actor, params, body }) =>
      engine.updateEnvironment(params.environmentId, body, actor),

    deleteEnvironment: ({ actor, params }) =>
      engine.deleteEnvironment(params.environmentId, actor),

    async listChangeLog({
      query: { environment, owner, entityRef, ...query },
    }) {
      const environments = await fleet.environments.current();
      const names = [...environments.withAliases([environment])].flatMap(
        n => n ?? [],
      );
      return store.listChangeLog({
        ...query,
        environments: environment ? names : undefined,
        owner: owner && canonicalRef(owner, 'owner'),
        entityRef: entityRef && canonicalRef(entityRef, 'entityRef'),
      });
    },
  };
}
