import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  DocumentReach,
  Environment,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Outbound,
  OutboundRequest,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  ForgePauses,
  proxyFor,
  ResolvedRepository,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { GrantOptions } from './grants';
import {
  EnvironmentReach,
  Environments,
  NO_ENVIRONMENTS,
  noEnvironments,
  PipelineIdentity,
} from './environments/Environments';
import {
  ownsAnythingOn,
  ownsCluster,
  ownsPart,
  ownsUrl,
} from './environments/ownership';
import { Connections } from './Connections';
import { checkedFetch } from './fetch';
import { HostLimits } from './HostLimits';
import { integrationCredentials } from './integrationCredentials';
import { checkedAddresses, LookupAll, systemLookup } from './lookup';
import { mayCoverRepository } from './patterns';
import { Permission, Permissions, permissionsFor } from './permissions';
import { isWrite, ReadOnlyGuard, readOnlyGuard } from './readOnlyGuard';

/** The only way for pipelines to access external systems. */
export interface Outbounds {
  /** The rate limits of the forges' APIs. */
  forgePauses: ForgePauses;
  /**
   * Creates an outbound client with the grants of the entity.
   *
   * @param options - `for` determines the accessible environments.
   * `beforeEffect` is awaited before each write request, and cancels it by
   * throwing.
   */
  outboundFor(
    entity: Record<string, unknown>,
    options?: {
      for?: ReachedBy;
      beforeEffect?: () => Promise<void>;
      /**
       * Called when a write to a resource of the stage's environment is
       * allowed.
       */
      onOwnedWrite?: () => void;
    },
  ): Outbound;
  /**
   * Grant checks without network access.
   *
   * @param stage - Optional. Defaults to the grants of all environments.
   */
  reachFor(
    entity: Record<string, unknown>,
    stage?: Stage,
  ): DocumentReach & {
    /** Why the files of a granted git repository may not be changed. With none, why it is read-only. */
    files?(repository: string, paths: string[]): string | undefined;
    /** Why the images of a repository, given by its URL, may not be read. */
    registry?(url: string): string | undefined;
  };
  /** Whether the URL pattern covers the URL of a grant. A broader grant does not count. */
  isNamedByGrant(pattern: string): boolean;
  /**
   * The granted name pattern under which a stage of the environment reports
   * deployments to the repository.
   */
  forgeEnvironment(
    entity: Record<string, unknown>,
    environment: string | undefined,
    repository: string,
  ): string | undefined;
  /** Why a stage may not publish to a topic of the events service. */
  topicRefusal(
    entity: Record<string, unknown>,
    stages: ReachedBy,
    topic: string,
  ): Promise<string | undefined>;
  secretsFor(
    entity: Record<string, unknown>,
    stages: ReachedBy,
  ): Promise<GrantedSecrets>;
}

/** Names of the environments that stages belong to. */
export type EnvironmentNames = ReadonlySet<string | undefined>;

/**
 * The origin of a request: declared stages, a stage as it was when the work was
 * planned, or a caller that resolves its own environments.
 */
export type ReachedBy = {
  pipeline: PipelineIdentity;
  /** The reason for read-only access to the resources of its environment. */
  readOnly?: string;
  /** Names of the secrets that it may use although it is read-only. */
  allowedSecrets?: readonly string[];
} & (
  | { stages: readonly Stage[] }
  | { planned: Stage }
  | { belongsTo(known: Environments): Promise<EnvironmentNames> }
);

/** Names of the environments that the stages belong to. */
function environmentsOf(
  known: Environments,
  {
    pipeline,
    stages,
  }: { pipeline: PipelineIdentity; stages: readonly Stage[] },
): EnvironmentNames {
  return new Set(
    stages.map(stage => known.of(stage, pipeline)?.environment.name),
  );
}

async function namesOf(
  known: Environments,
  of: ReachedBy | undefined,
): Promise<EnvironmentNames> {
  if (!of || 'planned' in of) {
    return new Set([of?.planned.environment]);
  }
  return 'belongsTo' in of ? of.belongsTo(known) : environmentsOf(known, of);
}

/** All stages of a pipeline, for access on behalf of the whole pipeline. */
export function stagesOf({
  pipelineId: id,
  entityRef,
  pipeline: { name, stages },
}: Pick<PipelineSnapshot, 'pipelineId' | 'entityRef' | 'pipeline'>): {
  pipeline: PipelineIdentity;
  stages: readonly Stage[];
} {
  return { pipeline: { id, name, entityRef }, stages };
}

/** Granted secrets by name, and the error message for any other secret. */
export interface GrantedSecrets {
  values: ReadonlyMap<string, string>;
  refusal(name: string): string | undefined;
}

const OUTDATED =
  'The stage was not in that environment when this was requested. Promote again, or rerun the tasks.';

/**
 * Creates outbound clients that enforce the configured grants.
 *
 * @param options - `integrations` identify an entity's own repository, and
 * provide credentials for repositories whose grant has none
 */
export function createOutbounds(options: {
  config: GrantOptions & {
    limits: { callsPerHost: number; callBytes?: number; callTimeout?: number };
  };
  integrations: ScmIntegrationRegistry;
  environments?: () => Promise<Environments>;
  cachedEnvironments?: () => Environments;
  lookup?: LookupAll;
}): Outbounds {
  const { config, integrations, lookup = systemLookup } = options;
  const { environments = noEnvironments } = options;
  const { cachedEnvironments = () => NO_ENVIRONMENTS } = options;
  const limits = new HostLimits(config.limits.callsPerHost);
  const connections = new Connections();
  const pauses = new ForgePauses();
  const credentialsOf = integrationCredentials(integrations);

  /** Resolves the grants and environments that apply to the stages. */
  async function resolveAccess(
    entity: Record<string, unknown>,
    of?: ReachedBy,
  ): Promise<{
    permissions: Permissions;
    reach: EnvironmentReach;
    /** Present for a read-only task. */
    guard?: ReadOnlyGuard;
    /** The environments of the stages. */
    own: Environment[];
  }> {
    const known = await environments();
    const names = known.withAliases(await namesOf(known, of));
    const isOutdated =
      of &&
      'planned' in of &&
      known.of(of.planned, of.pipeline)?.environment.name !==
        known.currentName(of.planned.environment);
    return {
      permissions: permissionsFor(entity, {
        ...config,
        integrations,
        environments: names,
      }),
      own: known.all.filter(({ name }) => names.has(name)),
      reach: isOutdated
        ? known.reachOf(names, () => OUTDATED)
        : known.reachOf(names),
      guard:
        of?.readOnly === undefined
          ? undefined
          : readOnlyGuard(
              known,
              permissionsFor(entity, {
                ...config,
                integrations,
                environments: new Set(),
              }),
              of.readOnly,
              of.allowedSecrets,
            ),
    };
  }

  async function repository(
    {
      permissions,
      reach,
      guard,
      own,
    }: Awaited<ReturnType<typeof resolveAccess>>,
    text: string,
    {
      registryPush,
      onOwnedWrite,
    }: { registryPush?: boolean; onOwnedWrite?: () => void },
  ): Promise<ResolvedRepository> {
    const { url, rules, credentials } = allowed(
      permissions.repository(text, { registryPush }),
    );
    assertAllowed(reach.repository(url));
    // A proxy resolves the name itself, and the backend may be unable to.
    const addresses = proxyFor(url, 'git')
      ? undefined
      : await checkedAddresses(url, rules, lookup);
    const inherited = credentials ? undefined : await credentialsOf(url);
    const type = integrations.byUrl(url)?.type;
    return {
      url: url.href,
      credentials: credentials ?? inherited,
      ...(inherited && {
        integrationKey: type ? `integrations.${type}` : 'integrations',
      }),
      pauses,
      addresses: addresses?.map(({ address }) => address),
      ...(permissions.allowsBypass(url) && { allowBypass: true }),
      ownsFilesOn: branch =>
        own.some(
          each =>
            ownsAnythingOn(each, { url, branch }) &&
            !ownsPart(each, { url, branch }),
        ),
      refusal: change => {
        const refusal =
          (registryPush ? undefined : permissions.changeRefusal(url, change)) ??
          guard?.change({ ...change, url, credentials, registryPush }) ??
          reach.change({ ...change, url });
        const { branch, paths = [undefined] } = change;
        const isOwned = own.some(each =>
          paths.some(path => ownsPart(each, { url, branch, path })),
        );
        if (refusal === undefined && isOwned) {
          onOwnedWrite?.();
        }
        return refusal;
      },
    };
  }

  return {
    forgePauses: pauses,
    outboundFor: (
      entity,
      { for: stages, beforeEffect, onOwnedWrite } = {},
    ) => ({
      repository: async (url, { registryPush } = {}) =>
        repository(await resolveAccess(entity, stages), url, {
          registryPush,
          onOwnedWrite,
        }),
      cluster: async (place, { write = false } = {}) => {
        const { permissions, reach, guard, own } = await resolveAccess(
          entity,
          stages,
        );
        assertAllowed(
          permissions.clusterRefusal(place) ??
            reach.cluster(place) ??
            (write ? guard?.cluster(place) : undefined),
        );
        if (write && own.some(each => ownsCluster(each, place))) {
          onOwnedWrite?.();
        }
      },
      fetch: async (text, request) => {
        const { permissions, reach, guard, own } = await resolveAccess(
          entity,
          stages,
        );
        const { url, rules } = allowed(
          (request.forge &&
            permissions.forge(text, request.forge.repository)) ??
            (request.registry &&
              permissions.registry(text, request.registry)) ??
            permissions.url(text),
        );
        // Access to a forge API is checked against the repository.
        const check = (to: URL) =>
          assertAllowed(
            (request.forge ? undefined : reach.url(to)) ??
              guard?.request(to, request),
          );
        check(url);
        if (isWrite(request) && own.some(each => ownsUrl(each, url))) {
          onOwnedWrite?.();
        }
        const rulesOf = ({ href }: URL) => {
          const granted =
            request.registry && permissions.registry(href, request.registry);
          return granted && 'rules' in granted ? granted.rules : undefined;
        };
        const send = () =>
          checkedFetch(
            url,
            { ...request, ...withDefaultLimits(request, config.limits) },
            { rules, rulesOf, lookup, beforeEffect, check, connections },
          );
        // An upload can take minutes, and would block the polls of its host.
        return request.upload
          ? send()
          : limits.run(url.host, send, request.signal);
      },
    }),
    reachFor: (entity, stage) => {
      const permissions = permissionsFor(entity, {
        ...config,
        integrations,
        environments:
          stage && cachedEnvironments().withAliases([stage.environment]),
      });
      return {
        repository: url => refusalOf(permissions.repository(url)),
        url: url => refusalOf(permissions.url(url)),
        files: (text, paths) => {
          const granted = permissions.repository(text);
          return 'url' in granted
            ? permissions.changeRefusal(granted.url, {
                branch: '',
                paths,
              })
            : undefined;
        },
        registry: url =>
          refusalOf(permissions.registry(url, { repository: url })),
        secret: permissions.secretRefusal,
        topic: permissions.topicRefusal,
        cluster: permissions.clusterRefusal,
      };
    },
    isNamedByGrant: pattern =>
      config.grants
        .flatMap(({ repositories }) => repositories)
        .some(
          ({ url }) =>
            URL.canParse(url) && mayCoverRepository(pattern, new URL(url)),
        ),
    forgeEnvironment: (entity, environment, url) =>
      permissionsFor(entity, {
        ...config,
        integrations,
        environments: cachedEnvironments().withAliases([environment]),
      }).forgeEnvironment(url),
    topicRefusal: async (entity, stages, topic) => {
      const { permissions, reach, guard } = await resolveAccess(entity, stages);
      return (
        permissions.topicRefusal(topic) ??
        reach.topic(topic) ??
        guard?.topic(topic)
      );
    },
    secretsFor: async (entity, stages) => {
      const { permissions, reach, guard } = await resolveAccess(entity, stages);
      const { secrets, secretRefusal } = permissions;
      const withheld = (name: string) =>
        reach.secret(name) ?? guard?.secret(name);
      return {
        values: new Map([...secrets].filter(([name]) => !withheld(name))),
        refusal: name => secretRefusal(name) ?? withheld(name),
      };
    },
  };
}

/** Applies the configured limits as defaults. */
function withDefaultLimits(
  { maxBytes, timeoutMs }: Pick<OutboundRequest, 'maxBytes' | 'timeoutMs'>,
  limits: { callBytes?: number; callTimeout?: number },
) {
  return {
    maxBytes: maxBytes ?? limits.callBytes,
    timeoutMs: timeoutMs ?? limits.callTimeout,
  };
}

function allowed(permission: Permission) {
  if ('refusal' in permission) {
    throw new TerminalError(permission.refusal);
  }
  return permission;
}

function assertAllowed(refusal: string | undefined) {
  if (refusal !== undefined) {
    throw new TerminalError(refusal);
  }
}

function refusalOf(permission: Permission): string | undefined {
  return 'refusal' in permission ? permission.refusal : undefined;
}
