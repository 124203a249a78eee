import {
  createRouteRef,
  createSubRouteRef,
} from '@backstage/frontend-plugin-api';

/** The list of pipelines. */
export const rootRouteRef = createRouteRef();

/** One promotion and its steps. */
export const runRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/runs/:id',
});

/** Where a version runs, ran and waits. */
export const versionsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/versions',
});

/** What the person may approve now. */
export const approvalsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/approvals',
});

/** The delivery metrics. */
export const metricsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/metrics',
});

/** Windows, freezes and releases by day. */
export const calendarRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/calendar',
});

/** What keeps freight out of stages for a time. */
export const freezesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/freezes',
});

/** What administrators say about all pipelines. */
export const policiesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/policies',
});

/** One pipeline for many components. */
export const templatesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/templates',
});

/** What belongs to administrators. */
export const environmentsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/environments',
});

/** The tab on the page of an entity, relative to that page. */
export const ENTITY_TAB_PATH = 'promotions';
