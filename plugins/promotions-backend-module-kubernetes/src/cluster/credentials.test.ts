import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { readCredentials } from './credentials';
import { toClusterError } from './errors';

const read = (...credentials: JsonObject[]) =>
  readCredentials(
    new ConfigReader({ promotions: { kubernetes: { credentials } } }),
  );

describe('cluster credentials', () => {
  it('accepts a token with the newline of a file', () => {
    expect(read({ cluster: 'eu', token: 'hunter22\n' })).toEqual([
      { cluster: 'eu', token: 'hunter22' },
    ]);
  });

  it.each<[JsonObject, string]>([
    [{ cluster: 'us' }, 'exactly one of'],
    [{ cluster: 'us', token: 'hunter22', tokenFile: '/a' }, 'exactly one of'],
    [{ cluster: 'us', token: 'Bearer hunter22' }, 'without `Bearer`'],
    [{ cluster: 'us', token: '' }, 'only the token'],
    [{ cluster: 'prod-*', token: 'hunter22' }, 'without wildcards'],
    [{ cluster: 'eu', token: 'hunter22' }, 'repeats a cluster'],
    [{ cluster: 'us', tokn: 'hunter22' }, 'tokn'],
  ])('rejects %j without showing the token', (entry, problem) => {
    const start = () => read({ cluster: 'eu', token: 'other' }, entry);
    expect(start).toThrow('promotions.kubernetes.credentials[1]');
    expect(start).toThrow(problem);
    expect(start).not.toThrow('hunter22');
  });

  it.each([
    [
      'Google token not found under auth.google in request body',
      'googleServiceAccount',
    ],
    ['Auth token not found under oidc.okta in request body', 'serviceAccount'],
  ])('does not retry after "%s"', (message, alternative) => {
    const body = { error: { name: 'Error', message } };
    expect(
      toClusterError('eu', { status: 500, about: 'jobs', body }),
    ).toMatchObject({
      terminal: true,
      message: expect.stringMatching(
        `promotions.kubernetes.credentials.*\`${alternative}\``,
      ),
    });
  });
});
