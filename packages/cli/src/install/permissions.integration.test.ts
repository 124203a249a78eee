import { parse } from 'yaml';
import {
  ALLOW_ALL,
  BACKEND,
  CONFIG,
  INDEX,
  useApp,
} from './__testUtils__/useApp';

const POLICY = `${BACKEND}/permission-policy`;
const ADMINS = { admins: ['group:default/platform'] };
const { createApp, read, write, edit, install } = useApp();

const installAndListSteps = async () =>
  (await install('--admins', 'platform')).stdout.split('Next steps:')[1];

beforeEach(() => createApp());

it('keeps a policy of the app, and says how to extend it', async () => {
  edit(INDEX, `'${ALLOW_ALL}'`, `'./policy' /* import('${ALLOW_ALL}') */`);

  expect(await installAndListSteps()).toContain('Call createPromotionsPolicy');
  expect(read(INDEX)).not.toContain(POLICY);
});

it.each([
  ['no permission plugin', false],
  ['permissions off', true],
])('only writes the roles for an app with %s', async (_, hasPlugin) => {
  if (!hasPlugin) {
    edit(
      INDEX,
      /backend\.add\(\s*import\('@backstage\/plugin-permission[^;]*;/g,
      '',
    );
  }
  edit(CONFIG, '  enabled: true', '  enabled: false');

  expect(await installAndListSteps()).not.toMatch(/every user|enabled/);
  expect(parse(read(CONFIG)).permission).toMatchObject({
    enabled: false,
    promotions: ADMINS,
  });
});

it('writes the roles beside an RBAC plugin that is turned off', async () => {
  edit(INDEX, ALLOW_ALL, '@backstage-community/plugin-rbac-backend');
  edit(CONFIG, '  enabled: true', '  enabled: false');

  expect(await installAndListSteps()).not.toContain('were not saved');
  expect(parse(read(CONFIG)).permission.promotions).toMatchObject(ADMINS);
});

it('asks for roles in the upgrade of an app with permissions off', async () => {
  edit(CONFIG, '  enabled: true', '  enabled: false');
  await install('--no-policy');

  expect((await install()).stdout).toContain(
    'List groups under permission.promotions',
  );
});

it.each([
  ['@backstage-community/plugin-rbac-backend', 'rbac.pluginsWithPermission'],
  ['@spotify/backstage-plugin-rbac-backend', 'permissionedPlugins'],
])('leaves the decisions to %s', async (name, key) => {
  edit(INDEX, ALLOW_ALL, name);
  const steps = await installAndListSteps();

  expect(steps).toContain(`Add \`promotions\` to permission.${key}`);
  expect(steps).toContain('were not saved');
  expect(steps).not.toContain('createPromotionsPolicy');
  expect(read(INDEX)).not.toContain(POLICY);
});

it('names the file if another package has the allow-all policy', async () => {
  edit(INDEX, ALLOW_ALL, '@acme/features');
  edit(
    'packages/backend/package.json',
    '"dependencies": {',
    '$& "@acme/features": "*",',
  );
  write('plugins/features/package.json', '{ "name": "@acme/features" }');
  write(
    'plugins/features/src/index.ts',
    `export default import('${ALLOW_ALL}');`,
  );

  expect(await installAndListSteps()).toContain(
    `Remove ${ALLOW_ALL} from plugins/features/src/index.ts`,
  );
  expect(read(INDEX)).not.toContain(POLICY);
});

it('keeps the allow-all policy if only some environments use it', async () => {
  edit(INDEX, `import('${ALLOW_ALL}')`, "isLocal ? $& : import('./policy')");

  expect(await installAndListSteps()).toContain(
    'If production has a policy of your own',
  );
  expect(read(INDEX)).not.toContain(POLICY);
});

it('lists an unfinished step again in a second run', async () => {
  edit(INDEX, ALLOW_ALL, '@backstage-community/plugin-rbac-backend');
  edit(CONFIG, '  enabled: true', '  enabled: false');
  await install();

  expect((await install()).stdout).toMatch(/RBAC plugin[^]*enabled is true/);
});

it('follows an include, and never advises a key next to it', async () => {
  edit(INDEX, ALLOW_ALL, './policy');
  edit(CONFIG, '  enabled: true', '  $include: config/access.yaml#permission');
  write('config/access.yaml', 'permission: { enabled: false }');
  const steps = await installAndListSteps();

  expect(steps).toContain('enabled is true in config/access.yaml');
  expect(steps).toContain('Set permission.promotions in config/access.yaml');
  expect(steps).not.toContain('$include');
  expect(Object.keys(parse(read(CONFIG)).permission)).toEqual(['$include']);
});

it('names each file that may turn permissions off', async () => {
  edit(INDEX, ALLOW_ALL, './policy');
  edit(CONFIG, '  enabled: true', '  enabled: false');
  write('app-config.production.yaml', 'permission:\n  enabled: ${AUTHZ}\n');

  expect(await installAndListSteps()).toMatch(
    /enabled is true in app-config.yaml[^]*enabled is true in app-config.production.yaml/,
  );
});
