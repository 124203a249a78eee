import { isPublicValue, withoutFileContents } from './publicValues';

describe('isPublicValue', () => {
  it.each([
    ['image.tag', 'main-1a2b3c4', true],
    ['images.name=acme/shop', 'latest@sha256:abc', true],
    ['env.name=APP_VERSION.value', '41', true],
    ['release', '1.2.0-alpine', true],
    ['resources.0', 'https://git.example.com/base?ref=v1.2.0', true],
    ['database.password', 'hunter2', false],
    ['users.marsha', 'hunter2', false],
    ['gitSha', '1a2b3c4', true],
    ['image.password', 'hunter2', false],
    ['env.name=TOKEN.value', '0123456789abcdef0123456789abcdef', false],
    ['database.host', '10.0.0.1', false],
    ['image', 'https://bot:hunter2@example.com/shop:1.2.0', false],
  ])('%s: %s', (key, value, expected) => {
    const field = { path: 'a.yaml', key: key.split('.'), value };

    expect(isPublicValue(field)).toBe(expected);
  });
});

it('removes the text before a version, which can contain a secret', () => {
  const linePrefix = 'curl -u bot:hunter2 example.com/?version=';
  const { fields } = withoutFileContents({
    stage: 'dev',
    repository: 'https://git.example.com/deploy',
    branch: 'main',
    freight: [],
    fields: [{ path: 'install.sh', linePrefix, value: '7' }],
  });

  expect(fields).toEqual([{ path: 'install.sh', value: '7' }]);
});
