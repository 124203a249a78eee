import { mockServices } from '@backstage/backend-test-utils';
import { withDisplayNames } from './userNames';

const NAMES: Record<string, string> = {
  'user:default/rita': 'Rita Release',
  'user:eu/ron': 'Ron <b>',
  'group:default/dev': 'Developers',
};

const rename = (text: string, names = NAMES) =>
  withDisplayNames(
    {
      auth: mockServices.auth(),
      catalog: {
        getEntitiesByRefs: async ({ entityRefs }) => ({
          items: entityRefs.map(ref => ({
            apiVersion: 'backstage.io/v1alpha1',
            kind: 'User',
            metadata: { name: ref },
            spec: { profile: { displayName: names[ref] } },
          })),
        }),
      },
    },
    text,
    async () => ({ nested: [Object.keys(NAMES)] }),
  );

it.each([
  ['Rolled back by rita.', 'Rolled back by Rita Release.'],
  [
    'Rejected by rita (dev is down) and eu/ron.',
    'Rejected by Rita Release (dev is down) and Ron <\u200bb>.',
  ],
  [
    '1 approval from the owner (dev) or rita for dev.',
    '1 approval from the owner (Developers) or Rita Release for dev.',
  ],
  ['Ask dev to override it in dev.', 'Ask Developers to override it in dev.'],
  ['Verified by dev. See rita.yaml.', 'Verified by dev. See rita.yaml.'],
])('names the users and groups in %j', async (text, expected) => {
  expect(await rename(text)).toBe(expected);
});

it('keeps the name of a user without a display name', async () => {
  expect(await rename('By rita.', {})).toBe('By rita.');
});
