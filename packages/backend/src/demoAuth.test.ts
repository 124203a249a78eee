import { ConfigReader } from '@backstage/config';
import { createDemoAuthenticator } from './demoAuth';

const users = [{ ref: 'user:default/ada', name: 'Ada Owner', may: 'promote' }];

async function signIn(config: object, header?: string) {
  const authenticator = createDemoAuthenticator(new ConfigReader(config));
  const ctx = authenticator.initialize({ config: new ConfigReader({}) });
  const req = { header: () => header };
  return authenticator.authenticate({ req: req as any }, ctx);
}

describe('demo auth provider', () => {
  it('signs in a configured user', async () => {
    const demo = { enabled: true, users };
    await expect(signIn({ demo }, 'user:default/ada')).resolves.toEqual({
      result: { ref: 'user:default/ada', name: 'Ada Owner' },
    });
  });

  it.each(['user:default/eve', undefined])('rejects %s', async header => {
    const demo = { enabled: true, users };
    await expect(signIn({ demo }, header)).rejects.toThrow('Unknown demo user');
  });

  it.each([{}, { demo: { users } }, { demo: { enabled: false, users } }])(
    'rejects all users unless enabled: %j',
    async config => {
      await expect(signIn(config, 'user:default/ada')).rejects.toThrow(
        'demo.enabled is not set',
      );
    },
  );
});
