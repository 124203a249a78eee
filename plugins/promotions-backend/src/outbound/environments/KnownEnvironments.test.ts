import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { KnownEnvironments } from './KnownEnvironments';

const production = { name: 'production', position: 1 } as Environment;

it('retries a database error only for steps', async () => {
  const list = jest
    .fn<Promise<Environment[]>, []>()
    .mockRejectedValueOnce(new Error('Connection terminated'))
    .mockRejectedValueOnce(new Error('Connection terminated'))
    .mockResolvedValue([production]);
  const known = new KnownEnvironments(() => [], list);
  await expect(known.current()).rejects.toThrow('Connection terminated');
  expect((await known.whenRead()).all).toEqual([production]);
  expect(list).toHaveBeenCalledTimes(3);
});
