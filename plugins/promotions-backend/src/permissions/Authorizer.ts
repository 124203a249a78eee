import {
  AuthService,
  BackstageCredentials,
  LoggerService,
  PermissionsRegistryService,
} from '@backstage/backend-plugin-api';
import {
  RELATION_OWNED_BY,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import {
  AuthorizeResult,
  createPermission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  createConditionAuthorizer,
  createConditionTransformer,
} from '@backstage/plugin-permission-node';
import {
  Environments,
  noEnvironments,
} from '../outbound/environments/Environments';
import { retryOnLostConnection } from '../lib/lostConnections';
import { actorOf } from './actorOf';
import { Caller } from './Caller';
import { CallerRelations } from './CallerRelations';
import { createConditionCheck } from './conditionWarnings';
import { ownersIn } from './criteria';
import {
  createPermissionSources,
  PermissionSourceOptions,
} from './permissionSources';
import {
  ownersOf,
  promotionsPipelineResourceRef,
  promotionsStageResourceRef,
} from './resources';

/**
 * Above this number of entities, scanning all pipelines is faster than
 * filtering by entity.
 */
const MAX_ENTITIES = 5_000;

/** The catalog exports this permission only from an alpha entry point. */
const entityReadPermission = createPermission({
  name: 'catalog.entity.read',
  attributes: { action: 'read' },
  resourceType: 'catalog-entity',
});

export interface AuthorizerOptions extends PermissionSourceOptions {
  auth: Pick<AuthService, 'isPrincipal' | 'getOwnServiceCredentials'>;
  permissionsRegistry: Pick<PermissionsRegistryService, 'getPermissionRuleset'>;
  catalog: Pick<CatalogService, 'getEntitiesByRefs' | 'getEntities'>;
  environments?: () => Promise<Environments>;
  logger?: LoggerService;
}

/** Creates a {@link Caller} from credentials. */
export interface Authorizer {
  /** Call once per request. The returned caller caches its decisions. */
  for(credentials: BackstageCredentials): Caller;
}

/**
 * Creates an authorizer that combines the plugin's permissions, whose
 * conditions it applies locally, with the caller's access to catalog entities.
 */
export function createAuthorizer(options: AuthorizerOptions): Authorizer {
  const { auth, permissions, permissionsRegistry, catalog } = options;
  const { environments = noEnvironments } = options;
  const sourceFor = createPermissionSources(options);
  const checkConditions = createConditionCheck(environments, options.logger);
  const pipelineRules = permissionsRegistry.getPermissionRuleset(
    promotionsPipelineResourceRef,
  );
  const appliesToPipeline = createConditionAuthorizer(pipelineRules);
  const filterOf = createConditionTransformer(pipelineRules);
  const appliesToStage = createConditionAuthorizer(
    permissionsRegistry.getPermissionRuleset(promotionsStageResourceRef),
  );
  /**
   * Services can see all entities, but a restricted token cannot be forwarded
   * to the catalog, so use the plugin's own credentials for them.
   */
  const catalogCredentialsFor = async (credentials: BackstageCredentials) =>
    auth.isPrincipal(credentials, 'service')
      ? auth.getOwnServiceCredentials()
      : credentials;
  const ownershipOf = async (credentials: BackstageCredentials) =>
    auth.isPrincipal(credentials, 'user')
      ? (await options.userInfo.getUserInfo(credentials)).ownershipEntityRefs
      : [];
  return {
    for: credentials => {
      const source = sourceFor(credentials);
      return new Caller(actorOf(credentials), {
        ...source,
        environments,
        appliesToPipeline,
        appliesToStage,
        relations: new CallerRelations(
          catalog,
          () => catalogCredentialsFor(credentials),
          () => ownershipOf(credentials),
        ),
        decide: async needed => {
          const decisions = await source.decide(needed);
          await checkConditions(decisions);
          return decisions;
        },
        readsAllEntities: async () => {
          if (auth.isPrincipal(credentials, 'service')) {
            return true;
          }
          const [{ result }] = await retryOnLostConnection(() =>
            permissions.authorizeConditional(
              [{ permission: entityReadPermission }],
              { credentials },
            ),
          );
          return result === AuthorizeResult.ALLOW;
        },
        owners: async entityRefs => {
          const reader = await catalogCredentialsFor(credentials);
          const { items } = await retryOnLostConnection(() =>
            catalog.getEntitiesByRefs(
              { entityRefs, fields: ['kind', 'relations'] },
              { credentials: reader },
            ),
          );
          return items.map(entity => entity && ownersOf(entity));
        },
        entitiesOf: async decision =>
          entitiesOwnedBy(
            catalog,
            await catalogCredentialsFor(credentials),
            conditionsOf(decision, conditions =>
              ownersIn(filterOf(conditions)),
            ),
          ),
      });
    },
  };
}

type ConditionalDecision = Extract<PolicyDecision, { conditions: unknown }>;

function conditionsOf<T>(
  decision: PolicyDecision,
  use: (conditions: ConditionalDecision['conditions']) => T,
): T | undefined {
  return decision.result === AuthorizeResult.CONDITIONAL
    ? use(decision.conditions)
    : undefined;
}

async function entitiesOwnedBy(
  catalog: AuthorizerOptions['catalog'],
  credentials: BackstageCredentials,
  owners: string[] | undefined,
): Promise<string[] | undefined> {
  if (owners === undefined || owners.length === 0) {
    return owners;
  }
  const { items } = await retryOnLostConnection(() =>
    catalog.getEntities(
      {
        filter: { [`relations.${RELATION_OWNED_BY}`]: owners },
        fields: ['kind', 'metadata.name', 'metadata.namespace'],
        limit: MAX_ENTITIES + 1,
      },
      { credentials },
    ),
  );
  return items.length > MAX_ENTITIES
    ? undefined
    : items.map(entity => stringifyEntityRef(entity));
}
