import { bitbucketServerBaseUrl } from '@promotions/backstage-plugin-promotions-node/internal';
import { PipelineCatalog } from '../../catalog';
import { PipelineLookup } from '../../catalog/PipelineLookup';
import { RepositoryPushes } from '../../catalog/RepositoryPushes';
import { createTemplates } from '../../catalog/templates/createTemplates';
import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { InputRefresher } from '../../engine/InputRefresher';
import { DocumentValidator } from '../validation/DocumentValidator';
import { GrantAudit } from '../validation/GrantAudit';
import { Core } from './core';
import { Watching } from './watching';

/**
 * Creates the components that load pipelines from templates and entity
 * documents.
 */
export function createDocuments(parts: Core & Watching) {
  const { services, registry, config, logger, now, queue } = parts;
  const { environments, store, integrations, outbounds, watched } = parts;
  const { auth, catalog } = services;
  const templates = createTemplates({
    catalog,
    auth,
    registry,
    environments,
    logger,
    now,
    jobs: parts.jobs,
    generator: registry.generator,
    config: services.config,
    database: store.database,
    reachFor: outbounds.reachFor,
    saved: (summary, pipeline) => watched.follow(summary, pipeline),
    dueAt: at => queue.schedule(at),
  });
  const pipelines = new PipelineCatalog({
    templated: templates.pipelines,
    generated: templates.generated.store,
    identities: templates.identities,
    catalog,
    auth,
    reader: services.reader,
    store,
    registry,
    reachFor: outbounds.reachFor,
    forgePauses: outbounds.forgePauses,
    environments,
    resolveUrl: options => integrations.resolveUrl(options),
    logger,
    now,
    maxBytes: config.documents.maxBytes,
    timeoutMs: config.documents.timeoutMs,
    concurrency: config.limits.documents,
    rotates: config.documents.rotates,
    saved: summary => watched.follow(summary),
  });
  const lookup = new PipelineLookup({
    catalog,
    auth,
    store,
    pipelines,
    generated: templates.generated,
    logger,
  });
  const refresher = new InputRefresher({
    readDocuments: config.documents.rotates
      ? entityRef => pipelines.sync(entityRef)
      : undefined,
    pollRegistries: (id, before) => parts.watcher.pollRegistries(id, before),
    now,
    logger,
  });
  parts.access.refresher = refresher;
  const pushes = new RepositoryPushes({
    store,
    bitbucketServers: integrations.bitbucketServer
      .list()
      .map(server => bitbucketServerBaseUrl(server.config)),
    read: entityRef => pipelines.sync(entityRef),
    pushed: url => parts.desiredStates.pushed(url),
    logger,
  });

  const validator = new DocumentValidator({
    catalog,
    auth,
    store,
    registry,
    environments,
    mandatoryGates: async id =>
      (await readSnapshotIfDeclared(parts.access, id, { partial: true }))
        ?.mandatoryGates ?? {},
    reachFor: outbounds.reachFor,
    maxBytes: config.documents.maxBytes,
  });

  const grantAudit = new GrantAudit(config.grants, store);

  return { templates, pipelines, lookup, pushes, validator, grantAudit };
}

export type Documents = ReturnType<typeof createDocuments>;
