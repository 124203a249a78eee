import { registerActions } from '../actions';
import { ReadinessChecker } from '../readiness/ReadinessChecker';
import { createAuthorizer } from '../../permissions/Authorizer';
import { enforcesRestrictions } from '../../permissions/mcp';
import { registerPermissions } from '../../permissions/registerPermissions';
import { authPolicies, createRouter, OperationRunner } from '../router';
import { configuredSenders } from '../../integrations/events/configuredSenders';
import { RestoreCatchUp } from '../../integrations/restore/RestoreCatchUp';
import { Core } from './core';
import { Documents } from './documents';
import { Watching } from './watching';
import { Workers } from './workers';

/** Registers permissions, actions and routes. */
export async function serveApi(parts: Core & Workers & Watching & Documents) {
  const { services, config, logger, environments, store, fleet } = parts;
  const { health, forgeOf, comparer, access, engine, previewer } = parts;
  const { receiver, resolver, templates, validator } = parts;
  registerPermissions({ ...services, store, environments });
  const authorizer = createAuthorizer({
    ...services,
    environments,
    allowMcpServiceWrites:
      config.mcp.allowServiceWrites ??
      (await enforcesRestrictions(services.auth)),
  });
  const { auditor } = services;
  const runner = new OperationRunner({
    engine,
    store,
    fleet,
    changes: { access, comparer, forgeOf },
    previewer,
    templates,
    validator,
    readiness: new ReadinessChecker({
      registry: parts.registry,
      outbounds: parts.outbounds,
      discovery: parts.discovery,
      previewer,
      environments,
      maxBytes: config.documents.maxBytes,
    }),
    grantAudit: parts.grantAudit,
    lookup: parts.lookup,
    refresher: access.refresher,
    catchUp: new RestoreCatchUp(access, parts.observer),
    canaries: {
      access,
      outboundFor: parts.outbounds.outboundFor,
      probeStage: (id, stage) => parts.watcher.probeStage(id, stage),
    },
    resolver,
    listOriginArtifacts: parts.listOriginArtifacts,
    auditor,
    baseUrl: await services.discovery.getExternalBaseUrl('promotions'),
  });
  registerActions(services.actionsRegistry, { runner, authorizer, store });
  const senders = configuredSenders(config.senders);
  services.httpRouter.use(
    createRouter({
      runner,
      authorizer,
      auditor,
      validator,
      httpAuth: services.httpAuth,
      logger,
      events: { senders, receiver },
      health,
      catalogMonitor: parts.catalogMonitor,
      maxBodyBytes: config.limits.requestBytes,
    }),
  );
  authPolicies.forEach(policy => services.httpRouter.addAuthPolicy(policy));

  return { authorizer, senders };
}

export type Api = Awaited<ReturnType<typeof serveApi>>;
