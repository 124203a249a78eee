import { ConfigReader } from '@backstage/config';
import { readGitLimits } from './limits';

const read = (cache?: Record<string, any>) =>
  readGitLimits(new ConfigReader({ promotions: { git: { cache } } }));

describe('readGitLimits', () => {
  it('has defaults', () => {
    expect(read()).toEqual({
      maxBytes: 10 * 1024 ** 3,
      maxAgeMs: 14 * 86_400_000,
      maxRepositoryBytes: 2 * 1024 ** 3,
    });
  });

  it('reads the configured limits', () => {
    expect(
      read({
        maxBytes: 2 ** 30,
        maxAge: '6d 24h',
        maxRepositoryBytes: 2 ** 20,
      }),
    ).toEqual({
      maxBytes: 2 ** 30,
      maxAgeMs: 7 * 86_400_000,
      maxRepositoryBytes: 2 ** 20,
    });
  });

  it.each([
    [{ maxBytes: 10 }, 'maxBytes: must be a whole number of bytes'],
    [{ maxBytes: 'much' }, 'maxBytes: must be a whole number of bytes'],
    [{ maxRepositoryBytes: 0.5 }, 'maxRepositoryBytes: must be'],
    [{ maxAge: 14 }, 'maxAge: must be a duration such as'],
  ])('rejects %j and names the key', (cache, reason) => {
    expect(() => read(cache)).toThrow(
      `Invalid configuration: promotions.git.cache.${reason}`,
    );
  });
});
