import { mockServices } from '@backstage/backend-test-utils';
import {
  ConditionSource,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockSourceContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { synced } from '../__testUtils__/controllers';
import { argoCdCondition } from '../argocd/condition';
import { Cluster } from '../cluster';
import { fluxCondition } from '../flux/condition';
import { Watches } from '../watch/Watches';

const place = { cluster: 'main', namespace: 'apps', name: 'shop' };
const metadata = { name: 'shop' };
const promoted = {};

/** Probes a simulated cluster that has only this object and refuses writes. */
function probe<T>(
  create: (watches: Watches) => ConditionSource<T>,
  config: object,
  object?: object,
) {
  const cluster = {
    get: async () => object,
    patch: () => Promise.reject(new TerminalError('Read-only.')),
  } as unknown as Cluster;
  const source = create(
    new Watches(
      { connect: async () => cluster, configured: () => cluster },
      mockServices.logger.mock(),
    ),
  );
  return source.probe(
    createMockSourceContext(source, { config: { ...place, ...config } }),
  );
}

describe.each([
  ['gone', undefined],
  ['being deleted', { metadata: { ...metadata, deletionTimestamp: 'now' } }],
])('an object that is %s', (_, object) => {
  it.each([
    ['False', 'a condition', {}],
    ['Unknown', "a step's check", { promoted }],
  ])('is %s for %s', async (status, __, config) => {
    const kind = 'Kustomization';
    expect([
      await probe(argoCdCondition, config, object),
      await probe(fluxCondition, { ...config, kind }, object),
    ]).toMatchObject([{ status }, { status }]);
  });
});

it('explains how to stop waiting for a Suspended Application', async () => {
  const object = { metadata, status: synced('a', 'Suspended') };
  expect(await probe(argoCdCondition, { promoted }, object)).toMatchObject({
    status: 'Unknown',
    message: expect.stringContaining('`healthCheck: false`'),
  });
});

it('reports the state if it may not request a refresh', async () => {
  const status = { ...synced('a'), reconciledAt: '2026-01-10T11:59:59Z' };
  expect(await probe(argoCdCondition, {}, { metadata, status })).toMatchObject({
    reason: 'Syncing',
  });
});
