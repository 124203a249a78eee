import { parse } from 'yaml';
import {
  ALLOW_ALL,
  BACKEND,
  CONFIG,
  INDEX,
  useApp,
} from './__testUtils__/useApp';

const POLICY = `${BACKEND}/permission-policy`;
const { createApp, read, write, edit, install } = useApp();

const installAndListSteps = async () =>
  (await install('--admins', 'platform')).stdout.split('Next steps:')[1];

beforeEach(() => createApp());

it('keeps a policy of the app, and says how to extend it', async () => {
  edit(INDEX, `'${ALLOW_ALL}'`, `'./policy' /* import('${ALLOW_ALL}') */`);

  expect(await installAndListSteps()).toContain('Call createPromotionsPolicy');
  expect(read(INDEX)).not.toContain(POLICY);
});

it('advises to enable permissions only after their plugin is added', async () => {
  edit(
    INDEX,
    /backend\.add\(\s*import\('@backstage\/plugin-permission[^;]*;/g,
    '',
  );
  edit(CONFIG, '  enabled: true', '  enabled: false');

  expect(await installAndListSteps()).toMatch(
    /no permission plugin[^]*import\('@backstage\/plugin-permission-backend'\)[^]*permission-policy[^]*Only then[^]*enabled: true/,
  );
  expect(read(INDEX)).not.toContain(POLICY);
  expect(parse(read(CONFIG)).permission.enabled).toBe(false);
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
  edit(CONFIG, '  enabled: true', '  $include: config/access.yaml#permission');
  write('config/access.yaml', 'permission: { enabled: false }');
  const steps = await installAndListSteps();

  expect(steps).toContain('enabled is true in config/access.yaml');
  expect(steps).toContain('Set permission.promotions in config/access.yaml');
  expect(steps).not.toContain('$include');
  expect(Object.keys(parse(read(CONFIG)).permission)).toEqual(['$include']);
});

it('names each file that may turn permissions off', async () => {
  edit(CONFIG, '  enabled: true', '  enabled: false');
  write('app-config.production.yaml', 'permission:\n  enabled: ${AUTHZ}\n');

  expect(await installAndListSteps()).toMatch(
    /enabled is true in app-config.yaml[^]*enabled is true in app-config.production.yaml/,
  );
});
