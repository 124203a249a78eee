import { GenerationReport } from '@promotions/backstage-plugin-promotions-common';
import { Page } from 'playwright-core';
import { Demo } from '../Demo';
import { untilMatch } from '../expect';
import { DIALOG, entityPage, press, Screen, simulate, tabOf } from './Screen';

const generated = (path: string) => async (demo: Demo) => {
  await demo.pipeline('reviews');
  await demo.pipeline('pricing');
  return path;
};
const tab = generated(tabOf('reviews'));
const kubernetesTab = generated(tabOf('pricing'));
const report = { user: 'pia', path: generated('/promotions/argo-cd') } as const;
const withInstances = (instances: GenerationReport['instances']) =>
  simulate<GenerationReport>(/generation-report$/, it => ({
    ...it,
    instances,
  }));

/** The versions are those of the component's image, and not of its sidecar or its Redis. */
async function expectPricingVersions(page: Page) {
  await untilMatch(page.getByTestId('stage-dev'), /1\.9\.0.*Verified/s);
  await untilMatch(page.getByTestId('stage-staging'), /1\.8\.2.*Verified/s);
  await untilMatch(page.getByTestId('stage-prod'), /1\.8\.1.*Verified/s);
}

/** Pipelines from Argo CD or Kubernetes annotations. */
export const generatedScreens: Screen[] = [
  {
    name: 'generated card',
    path: generated(entityPage('reviews')),
    ready: 'text=2.4.0',
  },
  { name: 'generated tab', path: tab, ready: 'text=In no stage' },
  {
    name: 'generated tab with latest',
    path: generated(tabOf('status-page')),
    ready: 'text=Cannot tell builds',
  },
  {
    name: 'generated tab with a crashing release',
    path: generated(tabOf('wishlist')),
    ready: 'text=CrashLoopBackOff',
  },
  {
    name: 'generated document',
    path: tab,
    act: press('Customize'),
    ready: DIALOG,
  },
  {
    name: 'generated tab from Kubernetes',
    path: kubernetesTab,
    act: expectPricingVersions,
    ready: 'text=From annotations',
  },
  {
    name: 'generated stage from Kubernetes',
    path: generated(`${tabOf('pricing')}?stage=prod&view=now`),
    ready: `${DIALOG} >> text=pricing-prod`,
  },
  {
    name: 'generated document from Kubernetes',
    path: kubernetesTab,
    act: press('Customize'),
    ready: `${DIALOG} >> text=kubernetes-id=pricing`,
  },
  { name: 'generated report', ...report, ready: 'text=Partly matched' },
  {
    name: 'generated report in an outage',
    ...report,
    mockApi: withInstances([
      {
        name: 'hosted',
        applications: 0,
        problem: 'Argo CD responded with HTTP 503.',
      },
    ]),
    ready: 'text=Unavailable',
  },
  {
    name: 'generated report turned off',
    ...report,
    mockApi: withInstances([]),
    ready: 'text=Turned off',
  },
];
