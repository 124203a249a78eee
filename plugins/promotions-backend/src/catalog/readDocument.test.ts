import { NotAllowedError, NotFoundError } from '@backstage/errors';
import { readDocument } from './readDocument';

describe('readDocument', () => {
  it.each([
    ['a server error', () => Promise.reject(new Error('502')), true],
    ['a timeout', () => new Promise<never>(() => {}), true],
    ['a missing file', () => Promise.reject(new NotFoundError()), undefined],
    [
      'a disallowed host',
      () => Promise.reject(new NotAllowedError()),
      undefined,
    ],
  ])('classifies %s', async (_, readUrl, transient) => {
    const result = await readDocument({ readUrl }, 'https://example.com/a', {
      name: 'a',
      timeoutMs: 20,
      maxBytes: 100,
    });
    expect(result.kind === 'failed' && result.error.transient).toBe(transient);
  });
});
