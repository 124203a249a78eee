import { NotAllowedError, NotFoundError } from '@backstage/errors';
import { readDocument } from './readDocument';

describe('readDocument', () => {
  const failing = (error: Error) => () => Promise.reject(error);

  it.each([
    ['a server error', failing(new Error('502')), true, true],
    ['a timeout', () => new Promise<never>(() => {}), true, true],
    ['a refused token', failing(new Error('a, 401 Unauthorized')), true, false],
    ['a missing file', failing(new NotFoundError()), false, false],
    ['a disallowed host', failing(new NotAllowedError()), false, false],
  ])('classifies %s', async (_, readUrl, transient, isOutage) => {
    const result = await readDocument({ readUrl }, 'https://example.com/a', {
      name: 'Orders, 403 and others',
      timeoutMs: 20,
      maxBytes: 100,
    });
    expect(
      result.kind === 'failed' && [!!result.error.transient, !!result.isOutage],
    ).toEqual([transient, isOutage]);
  });
});
