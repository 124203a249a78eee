import { toApiState } from './projection';

it('takes the images of a kind of workload that it does not know from the sync', () => {
  const resources = [
    { kind: 'Service', status: 'Synced', images: ['acme/shop:1'] },
    {
      kind: 'Job',
      status: 'Synced',
      images: ['flyway:9'],
      hookType: 'PreSync',
    },
  ];
  const status = {
    sync: { status: 'Synced' },
    operationState: { phase: 'Succeeded', syncResult: { resources } },
  };

  expect(toApiState({ metadata: { name: 'shop' }, status }).images).toEqual([
    'acme/shop:1',
  ]);
});
