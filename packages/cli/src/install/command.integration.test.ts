import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { name as CLI, version } from '../../package.json';
import { runCli } from '../__testUtils__/runCli';
import {
  application,
  overlays,
  textsOf,
} from '../init/__testUtils__/repositories';
import { TEMPLATES } from './__testUtils__/newApp';
import {
  ALLOW_ALL,
  APP,
  BACKEND,
  CONFIG,
  DOCKERFILE,
  FRONTEND,
  INDEX,
  useApp,
} from './__testUtils__/useApp';

const PLUGINS = join(__dirname, '../../../../plugins');

const { folders, createApp, read, write, edit, snapshot, install } = useApp();

const dependencies = (name: string) =>
  JSON.parse(read(`packages/${name}/package.json`)).dependencies;
const imported = () =>
  Array.from(read(INDEX).matchAll(/'(@promotions\/.*)'/g), ([, name]) => name);

it.each(Object.keys(TEMPLATES) as Array<keyof typeof TEMPLATES>)(
  'installs into a new app, and changes nothing the second time: %s',
  async kind => {
    createApp(kind);
    const original = snapshot();
    const options = ['--admins', 'platform, user:ada'];
    const { code, stdout } = await install(...options);
    const installed = snapshot();

    expect(code).toBe(0);
    const modules = fs
      .readdirSync(PLUGINS)
      .filter(name => name.startsWith('promotions-backend'))
      .map(name => `@promotions/backstage-plugin-${name}`);
    expect(imported().sort()).toEqual(
      [...modules, `${BACKEND}/permission-policy`].sort(),
    );
    expect(read(INDEX)).not.toContain(ALLOW_ALL);
    expect(read(INDEX)).toMatch(/\);\n\nbackend\.start\(\);\n$/);
    const { resolutions, devDependencies } = JSON.parse(read('package.json'));
    expect(devDependencies[CLI]).toBe(`^${version}`);
    expect(stdout).toContain('yarn promotions init <component> <checkout>');
    for (const name of [...modules, FRONTEND, `${FRONTEND}-common`, CLI]) {
      expect(installed).toHaveProperty([resolutions[name].slice(7)]);
    }
    expect(Object.keys(dependencies('backend'))).toEqual(
      expect.arrayContaining(modules),
    );
    expect(dependencies('app')).toEqual({
      ...JSON.parse(original['packages/app/package.json']).dependencies,
      [FRONTEND]: `^${version}`,
    });
    expect(parse(read(CONFIG))).toEqual({
      ...parse(original[CONFIG]),
      permission: {
        enabled: true,
        promotions: {
          admins: ['group:default/platform', 'user:default/ada'],
          releaseManagers: [],
          auditors: ['group:default/platform', 'user:default/ada'],
        },
      },
      promotions: {},
    });
    expect(read(CONFIG).split('\n')).toEqual(
      expect.arrayContaining(original[CONFIG].split('\n')),
    );
    expect(read(DOCKERFILE)).toBe(
      original[DOCKERFILE].replace(
        'libsqlite3-dev &&',
        'libsqlite3-dev git ca-certificates &&',
      ),
    );
    const isOld = kind.includes('old frontend');
    expect(read(APP).includes('element={<PromotionsPage />}')).toBe(isOld);
    expect(stdout.split('Next steps:')[1]).not.toContain('packages/app');
    expect(stdout).toContain(`  -   import('${ALLOW_ALL}'),\n`);
    expect(
      await runCli(['validate', CONFIG], { cwd: folders.root }),
    ).toMatchObject({
      stdout: 'Valid: 0 errors and 0 warnings in 1 file.\n',
    });

    expect((await install(...options)).stdout).toMatch(/^No files need/);
    expect(snapshot()).toEqual(installed);
  },
);

describe('in a current app', () => {
  beforeEach(() => createApp());

  it('shows the same changes in a dry run, and makes none', async () => {
    const original = snapshot();
    const [planned] = (await install('--dry-run')).stdout.split('Dry run: ');

    expect(snapshot()).toEqual(original);
    expect((await install()).stdout.split('Changed ')[0]).toBe(planned);
  });

  it('adds only the chosen modules, and keeps them and the roles later', async () => {
    await install('--modules', 'gitea', '--admins', 'group:a');
    await install('--auditors', 'group:b');
    await install('--modules', 'search');

    expect(imported()).toEqual([
      `${BACKEND}/permission-policy`,
      BACKEND,
      `${BACKEND}-module-git`,
      `${BACKEND}-module-gitea`,
      '@promotions/backstage-plugin-search-backend-module-promotions',
    ]);
    expect(parse(read(CONFIG)).permission.promotions).toMatchObject({
      admins: ['group:default/a'],
      auditors: ['group:default/b'],
    });
  });

  it('adds no auditors to existing roles', async () => {
    await install('--admins', 'a');
    edit(CONFIG, /^ +auditors:\n.*\n/m, '');

    await install('--admins', 'b');

    expect(parse(read(CONFIG)).permission.promotions).toEqual({
      admins: ['group:default/b'],
      releaseManagers: [],
    });
  });

  it('upgrades an earlier version, with the modules that it has', async () => {
    await install('--modules', 'gitea,search', '--admins', 'group:a');
    const current = snapshot();
    for (const name of ['app', 'backend']) {
      edit(
        `packages/${name}/package.json`,
        /("@promotions\/[\w-]+": )".*"/g,
        '$1"^0.1.0"',
      );
    }
    for (const file of fs.globSync('.yarn/patches/promotions/*.tgz', {
      cwd: folders.root,
    })) {
      fs.writeFileSync(join(folders.root, file), 'earlier');
    }
    expect(dependencies('backend')[`${BACKEND}-module-gitea`]).toBe('^0.1.0');

    await install();

    expect(snapshot()).toEqual(current);
  });

  it('leaves the policy and the resolutions alone on request', async () => {
    const original = snapshot();
    await install('--no-policy', '--no-vendor');

    expect(read(INDEX)).toContain(ALLOW_ALL);
    expect(JSON.parse(read('package.json')).resolutions).toEqual(
      JSON.parse(original['package.json']).resolutions,
    );
    expect(Object.keys(snapshot()).join()).not.toContain('.tgz');
  });

  it('keeps the registry as the source in a later run', async () => {
    await install('--no-vendor');
    await install('--modules', 'search');

    expect(read('package.json')).not.toContain('file:');
    expect(Object.keys(snapshot()).join()).not.toContain('.tgz');
  });

  it('advises a backup only if the version changes', async () => {
    await install();
    expect((await install()).stdout).not.toContain('back up');

    edit(
      'packages/backend/package.json',
      new RegExp(`("${BACKEND}": )".*"`),
      '$1"^0.1.0"',
    );
    expect((await install()).stdout).toContain('back up the database');
  });

  it('names a second frontend that it leaves alone', async () => {
    const manifest = { backstage: { role: 'frontend' } };
    write('packages/app-next/package.json', JSON.stringify(manifest));

    expect((await install()).stdout).toContain(
      'packages/app-next is another frontend',
    );
  });

  it('never takes the command line from another source than the plugin', async () => {
    edit('package.json', '"resolutions": {', `$& "${BACKEND}": "git:a",`);
    const { stdout } = await install('--no-vendor');

    expect(read('package.json')).not.toContain(CLI);
    expect(stdout).toContain(`add ${CLI} to devDependencies`);
  });

  it('replaces allow-all in an upgrade only if roles are given', async () => {
    await install('--no-policy');
    await install('--modules', 'search');
    expect(read(INDEX)).toContain(ALLOW_ALL);

    await install('--admins', 'platform');
    expect(read(INDEX)).not.toContain(ALLOW_ALL);
  });

  it('is completed by init, which finds its catalog and its groups', async () => {
    const checkout = fs.mkdtempSync(join(folders.parent, 'gitops-'));
    for (const stage of ['dev', 'prod']) {
      const values = 'image: { repository: acme/web, tag: 1.0.0 }';
      fs.writeFileSync(join(checkout, `values-${stage}.yaml`), values);
    }
    execFileSync('git', ['init', '--quiet'], { cwd: checkout });
    execFileSync('git', ['add', '.'], { cwd: checkout });
    const init = (component: string, cwd: string, ...options: string[]) =>
      runCli(
        [
          'init',
          component,
          checkout,
          '--repository',
          'https://git.example.com/a',
          ...options,
        ],
        { cwd },
      );
    edit(CONFIG, /^organization:\n {2}/m, '$&      ');
    await install('--release-managers', 'leads');
    const [ownKeys] = read(CONFIG).split('promotions: {}');

    const known = await init('example-website', folders.root);
    const added = await init('web', folders.root);
    const outside = await init(
      'api',
      checkout,
      '--merge-into',
      join(folders.root, 'app-config.yaml'),
    );

    expect([known.code, added.code, outside.code]).toEqual([0, 0, 0]);
    expect(read(CONFIG).slice(0, ownKeys.length)).toBe(ownKeys);
    expect(read('examples/entities.yaml')).toContain('pipeline-ref: dir:.\n');
    expect(known.stdout).not.toContain('catalog.locations');
    expect(added.stdout).toContain('"../../catalog/web/catalog-info.yaml"');
    expect(parse(read(CONFIG)).promotions).toMatchObject({
      grants: [{ name: 'example-website' }, { name: 'web' }, { name: 'api' }],
      policies: [
        { gates: [{ approval: { from: ['group:default/leads'] } }] },
        { name: 'production-upstream' },
      ],
    });
    const files = [
      CONFIG,
      'examples/promotions.yaml',
      'catalog/web/promotions.yaml',
    ];
    expect(
      await runCli(['validate', '--strict', ...files], { cwd: folders.root }),
    ).toMatchObject({ code: 0 });
  });

  describe('followed by init', () => {
    const START = 'Start or restart the app:\n  yarn start';
    const annotations = (stage: string) => ({
      'promotions.entityRef': 'component:default/example-website',
      'promotions.stage': stage,
    });

    async function nextSteps(url: string, options: string[] = [], env = {}) {
      const cwd = fs.mkdtempSync(join(folders.parent, 'gitops-'));
      const files = textsOf({
        ...overlays(['dev', 'prod'], '', 'acme/example-website'),
        'argocd.yaml': ['dev', 'prod'].map(name => ({
          ...application(name, { path: `overlays/${name}`, repoURL: url }),
          metadata: { name, annotations: annotations('dev') },
        })),
      });
      for (const [file, text] of Object.entries(files)) {
        fs.mkdirSync(dirname(join(cwd, file)), { recursive: true });
        fs.writeFileSync(join(cwd, file), text);
      }
      execFileSync('git', ['init', '--quiet'], { cwd });
      execFileSync('git', ['add', '.'], { cwd });
      const { stdout } = await runCli(
        [
          'init',
          'example-website',
          cwd,
          '--repository',
          url,
          '--json',
          '--force',
          ...options,
        ],
        { cwd: folders.root, env },
      );
      return JSON.parse(stdout).nextSteps as string[];
    }

    it('lists each missing thing until it is done', async () => {
      const url = 'https://git.example.com/a';
      const steps = () => nextSteps(url, [], { GIT_TOKEN: 'set' });
      await install('--modules', 'git');
      const [modules, group, credentials, ...rest] = await steps();

      expect(modules).toMatch(/yarn promotions install --modules oci$/);
      expect(group).toContain('Add group:default/release to the catalog');
      expect(rest).toEqual([START]);

      const command = modules.split('yarn promotions ')[1].split(' ');
      await runCli([...command, '--skip-install'], { cwd: folders.root });
      edit('examples/org.yaml', 'name: guests', 'name: release');
      edit(
        CONFIG,
        new RegExp(`^( +)- url: ${url}$(?![^]*${url})`, 'm'),
        (line, indent) => `${line}\n${indent}${credentials.split('\n')[1]}`,
      );
      expect(await steps()).toEqual([START]);
    });

    it("asks for the variable of the host's integration", async () => {
      const url = 'https://github.com/acme/gitops';
      const options = ['--approvers', 'guests'];
      await install();

      expect(await nextSteps(url, options)).toEqual([
        `Set GITHUB_TOKEN, so that the backend can push to ${url}.`,
        START,
      ]);
      expect(await nextSteps(url, options, { GITHUB_TOKEN: 'set' })).toEqual([
        START,
      ]);
    });

    it('lists a missing cluster, and only the missing annotations', async () => {
      const steps = async () =>
        (
          await nextSteps('https://git.example.com/a', ['--cluster', 'eu'])
        ).join('\n');
      await install();
      const before = await steps();
      edit(
        CONFIG,
        /^kubernetes:/m,
        '$&\n  clusterLocatorMethods: [{ type: config, clusters: [{ name: eu }] }]',
      );

      expect(before).toContain('Application prod in argocd.yaml');
      expect(before).not.toContain('Application dev');
      expect(before).toContain('Add the cluster eu');
      expect(await steps()).not.toContain('Add the cluster');
    });
  });

  it('keeps the folder and the included file of version 1.3', async () => {
    edit(
      'package.json',
      '"resolutions": {',
      `$& "${BACKEND}": "file:./vendor/promotions/a.tgz",`,
    );
    edit(
      CONFIG,
      /$/,
      'promotions:\n  $include: app-config.promotions.yaml#promotions\n',
    );
    await install();

    expect(read('package.json')).not.toContain('.yarn/patches');
    expect(read('vendor/promotions/cli.tgz')).not.toBe('');
    expect(parse(read(CONFIG)).promotions).toHaveProperty('$include');
  });

  it("takes vendor/promotions for the app's own copy of the files", async () => {
    await install('--modules', 'git');
    await runCli(
      ['install', 'vendor/promotions', '--modules', 'oci', '--skip-install'],
      { cwd: folders.root },
    );

    expect(imported()).toContain(`${BACKEND}-module-oci`);
  });

  it('adds the packages to a backend that a function creates', async () => {
    write(
      INDEX,
      `import { createBackend as create } from "@backstage/backend-defaults";

async function main() {
  const server = create();

  // Last.
  await server.start().catch(console.error);
}
`,
    );
    await install('--modules', 'git');

    expect(read(INDEX)).toContain(`  const server = create();

  // promotions plugin
  server.add(import("${BACKEND}"));
  server.add(
    import("${BACKEND}-module-git"),
  );

  // Last.
`);
  });

  it.each([
    ['all', false],
    ['{ include: [a] }', true],
  ])(
    'adds no package twice if the backend discovers %s',
    async (packages, hasStep) => {
      edit(
        INDEX,
        '{ createBackend }',
        '{ createBackend, discoveryFeatureLoader }',
      );
      edit(CONFIG, /^backend:/m, `$&\n  packages: ${packages}`);
      const { stdout } = await install('--no-policy');

      expect(imported()).toEqual([]);
      expect(dependencies('backend')).toHaveProperty([BACKEND]);
      expect(stdout.includes('Unless backend.packages')).toBe(hasStep);
    },
  );

  it('ends with one numbered list, and reminds of other configuration', async () => {
    const [, steps, ...others] = (await install()).stdout.split('Next steps:');

    expect(others).toEqual([]);
    expect(steps).toMatch(/^(\n {2}\d+\. .*(\n {5}.*)*)+\n$/);
    expect(steps).toContain('If production does not load app-config.yaml');
  });

  it('keeps existing configuration and Windows line endings', async () => {
    edit(CONFIG, /$/, 'promotions:\n  grants: []\n');
    edit(CONFIG, /\n/g, '\r\n');
    await install();

    expect(read(CONFIG)).not.toMatch(/[^\r]\n/);
    expect(parse(read(CONFIG)).promotions).toEqual({ grants: [] });
    expect(snapshot()).not.toHaveProperty(['app-config.promotions.yaml']);
  });

  it.each([
    [
      CONFIG,
      '  enabled: true',
      '  $include: a.yaml',
      'Set permission.promotions in a.yaml:\n       promotions:',
    ],
    [DOCKERFILE, /node:\d+/, 'node:20', 'raise Node.js'],
    [
      CONFIG,
      '  enabled: true',
      '  { enabled: true }',
      'Set permission.promotions in app-config.yaml',
    ],
    [
      CONFIG,
      'client: embedded-postgres',
      '$&\n    ensureExists: false',
      'create the database',
    ],
    [
      CONFIG,
      'client: embedded-postgres',
      '$&\n    skipMigrations: true',
      'promotions.skipMigrations to false',
    ],
    [INDEX, 'backend.start()', '// $&', `backend.add(import('${BACKEND}'));`],
  ])('prints a step if %s has not %j but %j', async (file, from, to, step) => {
    edit(file, from, to);

    expect((await install()).stdout).toContain(step);
  });

  it.each([
    [
      INDEX,
      "'@backstage/plugin-search-backend'",
      "'a'",
      'plugin-search-backend in',
    ],
    [
      'app-config.production.yaml',
      'client: pg',
      'client: mysql2',
      'needs PostgreSQL',
    ],
    [CONFIG, 'app:', 'app: [', 'app-config.yaml is invalid'],
    ['backstage.json', /1\.\d+/, '1.45', 'needs Backstage 1.46'],
  ])('changes nothing if %s lacks %s', async (file, from, to, cause) => {
    edit(file, from, to);
    const original = snapshot();
    const { code, stderr } = await install('--modules', 'search');

    expect(stderr).toContain(cause);
    expect(code).toBe(1);
    expect(snapshot()).toEqual(original);
  });

  it.each([
    [['../release', '--modules', 'githb'], 'Did you mean `github`?'],
    [
      ['../release', '--admins', 'api:ops'],
      '`api:ops` must be a group or user',
    ],
    [['none'], 'that `npm run release:pack` wrote'],
  ])('rejects %j', async (args, message) => {
    const { code, stderr } = await runCli(['install', ...args], {
      cwd: folders.root,
    });

    expect(stderr).toContain(message);
    expect(code).toBe(2);
  });

  it('runs Yarn, here a stand-in, and reports if it cannot', async () => {
    const run = () =>
      runCli(['install', '../release'], {
        cwd: folders.root,
        env: { PATH: folders.root },
      });

    expect(await run()).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('Run `yarn install`.'),
    });
    fs.writeFileSync(join(folders.root, 'yarn'), '#!/bin/sh\necho "$@"', {
      mode: 0o700,
    });
    expect(await run()).toMatchObject({
      code: 0,
      stderr: 'install --no-immutable\n',
    });
    write('yarn.lock', '# yarn lockfile v1\n');
    expect(await run()).toMatchObject({ code: 0, stderr: 'install\n' });
  });
});
