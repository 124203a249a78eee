import { createFrontendPlugin } from '@backstage/frontend-plugin-api';
import { fleetApi, promotionsApi } from './extensions/api';
import { hasPipelineFilter } from './extensions/catalogFilter';
import {
  deliveryCard,
  promotionsEntityCard,
  promotionsEntityContent,
} from './extensions/entity';
import { promotionsNavItem } from './extensions/navItem';
import { promotionsPage } from './extensions/page';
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
} from './routes';

/**
 * The Promotions frontend plugin: entity tab and cards, fleet pages and
 * promotion page.
 *
 * @public
 */
export const promotionsPlugin = createFrontendPlugin({
  pluginId: 'promotions',
  title: 'Promotions',
  routes: {
    root: rootRouteRef,
    run: runRouteRef,
    trains: trainsRouteRef,
    train: trainRouteRef,
    versions: versionsRouteRef,
    approvals: approvalsRouteRef,
    calendar: calendarRouteRef,
    changeLog: changeLogRouteRef,
    freezes: freezesRouteRef,
    metrics: metricsRouteRef,
    policies: policiesRouteRef,
    generation: generationRouteRef,
    templates: templatesRouteRef,
    environments: environmentsRouteRef,
  },
  externalRoutes: { softwareTemplate: softwareTemplateRouteRef },
  extensions: [
    promotionsApi,
    fleetApi,
    promotionsEntityContent,
    promotionsEntityCard,
    deliveryCard,
    promotionsPage,
    promotionsNavItem,
    hasPipelineFilter,
  ],
  info: { packageJson: () => import('../package.json') },
});
