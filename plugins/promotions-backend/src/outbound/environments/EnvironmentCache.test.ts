import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { EnvironmentCache } from './EnvironmentCache';

const production = { name: 'production', position: 1 } as Environment;

it('retries a database error only for steps', async () => {
  const list = jest
    .fn<Promise<Environment[]>, []>()
    .mockRejectedValueOnce(new Error('Connection terminated'))
    .mockRejectedValueOnce(new Error('Connection terminated'))
    .mockResolvedValue([production]);
  const known = new EnvironmentCache(() => [], list);
  await expect(known.current()).rejects.toThrow('Connection terminated');
  expect((await known.currentWithRetry()).all).toEqual([production]);
  expect(list).toHaveBeenCalledTimes(3);
});
