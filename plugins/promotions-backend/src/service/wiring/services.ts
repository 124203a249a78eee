import { coreServices, ServiceRef } from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { actionsRegistryServiceRef } from '../../alpha';
import { metricsRef, tracingRef } from '../../lib/telemetry';
import { findOptionalServices } from './optionalPeers';

/** The Backstage services that the plugin depends on. */
export const serviceRefs = {
  actionsRegistry: actionsRegistryServiceRef,
  auditor: coreServices.auditor,
  auth: coreServices.auth,
  catalog: catalogServiceRef,
  config: coreServices.rootConfig,
  database: coreServices.database,
  discovery: coreServices.discovery,
  events: eventsServiceRef,
  httpAuth: coreServices.httpAuth,
  httpRouter: coreServices.httpRouter,
  lifecycle: coreServices.lifecycle,
  logger: coreServices.logger,
  metrics: metricsRef,
  permissions: coreServices.permissions,
  permissionsRegistry: coreServices.permissionsRegistry,
  reader: coreServices.urlReader,
  scheduler: coreServices.scheduler,
  tracing: tracingRef,
  userInfo: coreServices.userInfo,
  ...findOptionalServices(),
};

type Refs = typeof serviceRefs;

type Instance<Ref> =
  Ref extends ServiceRef<infer Service, 'root' | 'plugin', infer Kind>
    ? Kind extends 'multiton'
      ? Service[]
      : Service
    : never;

export type Services = { [Name in keyof Refs]: Instance<Refs[Name]> };
