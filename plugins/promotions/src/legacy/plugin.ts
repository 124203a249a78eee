import { convertLegacyRouteRef } from '@backstage/core-compat-api';
import { createPlugin } from '@backstage/core-plugin-api';
import { fleetApiFactory, promotionsApiFactory } from '../api';
import {
  approvalsRouteRef,
  calendarRouteRef,
  changeLogRouteRef,
  environmentsRouteRef,
  freezesRouteRef,
  generationRouteRef,
  metricsRouteRef,
  policiesRouteRef,
  rootRouteRef,
  runRouteRef,
  softwareTemplateRouteRef,
  templatesRouteRef,
  versionsRouteRef,
  trainRouteRef,
  trainsRouteRef,
} from '../routes';

/**
 * The Promotions plugin for the legacy frontend system.
 *
 * @public
 */
export const promotionsPlugin = createPlugin({
  id: 'promotions',
  apis: [promotionsApiFactory, fleetApiFactory],
  routes: {
    root: convertLegacyRouteRef(rootRouteRef),
    run: convertLegacyRouteRef(runRouteRef),
    trains: convertLegacyRouteRef(trainsRouteRef),
    train: convertLegacyRouteRef(trainRouteRef),
    versions: convertLegacyRouteRef(versionsRouteRef),
    approvals: convertLegacyRouteRef(approvalsRouteRef),
    calendar: convertLegacyRouteRef(calendarRouteRef),
    changeLog: convertLegacyRouteRef(changeLogRouteRef),
    freezes: convertLegacyRouteRef(freezesRouteRef),
    metrics: convertLegacyRouteRef(metricsRouteRef),
    policies: convertLegacyRouteRef(policiesRouteRef),
    generation: convertLegacyRouteRef(generationRouteRef),
    templates: convertLegacyRouteRef(templatesRouteRef),
    environments: convertLegacyRouteRef(environmentsRouteRef),
  },
  externalRoutes: {
    softwareTemplate: convertLegacyRouteRef(softwareTemplateRouteRef),
  },
});
