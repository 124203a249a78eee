import {
  createExternalRouteRef,
  createRouteRef,
  createSubRouteRef,
} from '@backstage/frontend-plugin-api';

/** The list of pipelines. */
export const rootRouteRef = createRouteRef();

/** The page of one promotion. */
export const runRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/runs/:id',
});

export const trainsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/trains',
});

/** The page of one release train. */
export const trainRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/trains/:id',
});

export const versionsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/versions',
});

/** The user's pending approvals. */
export const approvalsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/approvals',
});

export const metricsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/metrics',
});

/** The calendar of windows, freezes and releases. */
export const calendarRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/calendar',
});

export const changeLogRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/change-log',
});

export const freezesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/freezes',
});

export const policiesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/policies',
});

export const templatesRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/templates',
});

/** The report on pipelines from annotations. */
export const generationRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/argo-cd',
});

export const environmentsRouteRef = createSubRouteRef({
  parent: rootRouteRef,
  path: '/environments',
});

/** The form of a software template, if the app has the scaffolder. */
export const softwareTemplateRouteRef = createExternalRouteRef({
  params: ['namespace', 'templateName'],
  defaultTarget: 'scaffolder.selectedTemplate',
});

/** Path of the entity tab, relative to the entity page. */
export const ENTITY_TAB_PATH = 'promotions';
