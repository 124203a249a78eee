import { mockServices } from '@backstage/backend-test-utils';
import { loggedLookup } from './lookup';

it('logs a failed lookup once until the host resolves', async () => {
  const logger = mockServices.logger.mock();
  let isThere = false;
  const lookup = loggedLookup(logger, async () => {
    if (isThere) {
      return [{ address: '192.0.2.1', family: 4 }];
    }
    throw new Error('ENOTFOUND');
  });

  await expect(lookup('deploy.internal')).rejects.toThrow('ENOTFOUND');
  await expect(lookup('deploy.internal')).rejects.toThrow('ENOTFOUND');
  expect(logger.warn).toHaveBeenCalledTimes(1);
  expect(logger.warn).toHaveBeenCalledWith(
    'Failed to resolve host deploy.internal',
    expect.any(Error),
  );

  isThere = true;
  await lookup('deploy.internal');
  isThere = false;
  await expect(lookup('deploy.internal')).rejects.toThrow('ENOTFOUND');
  expect(logger.warn).toHaveBeenCalledTimes(2);
});
