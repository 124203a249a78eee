import { Route } from 'playwright-core';
import {
  Board,
  PipelineIdentity,
} from '@promotions/backstage-plugin-promotions-common';
import { Screen, tabOf } from './Screen';

const IDENTITY: PipelineIdentity = {
  predecessors: [
    {
      pipeline: { id: 'a', entityRef: 'component:shop/podinfo', name: 'web' },
      shared: ['entityName', 'subscription', 'writtenFile'],
    },
    { shared: ['document'], refusal: 'That pipeline is still in use.' },
  ],
};

/** Simulates a component that has moved to another repository. */
async function unconfirmed(route: Route) {
  const { pathname } = new URL(route.request().url());
  if (pathname.endsWith('/identity')) {
    return route.fulfill({ response: await route.fetch(), json: IDENTITY });
  }
  if (!pathname.endsWith('/board')) {
    return route.continue();
  }
  const response = await route.fetch();
  const board: Board = await response.json();
  const pipeline = { ...board.pipeline, unconfirmed: true };
  return route.fulfill({ response, json: { ...board, pipeline } });
}

export const identityScreens: Screen[] = [
  {
    name: 'unconfirmed pipeline',
    path: tabOf('podinfo'),
    mockApi: unconfirmed,
    ready: 'text=Confirm as new',
  },
];
