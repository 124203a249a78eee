import { ConfigReader } from '@backstage/config';
import { readContacts } from './contacts';

const permission = {
  promotions: {
    admins: ['group:platform'],
    releaseManagers: ['group:release'],
  },
};

describe('readContacts', () => {
  it('names nobody for an unknown permission policy', () => {
    expect(
      readContacts(new ConfigReader({ permission: { enabled: true } })),
    ).toEqual({
      promote: [],
      override: [],
      environmentOwnersPromote: false,
    });
  });

  it('follows the recommended policy', () => {
    expect(readContacts(new ConfigReader({ permission }))).toEqual({
      promote: ['group:default/release'],
      override: ['group:default/platform'],
      environmentOwnersPromote: true,
    });
  });

  it('prefers the configured contacts', () => {
    const contacts = { promote: ['user:ada'], override: ['group:sre'] };
    expect(
      readContacts(new ConfigReader({ permission, promotions: { contacts } })),
    ).toEqual({
      promote: ['user:default/ada'],
      override: ['group:default/sre'],
      environmentOwnersPromote: false,
    });
  });
});
