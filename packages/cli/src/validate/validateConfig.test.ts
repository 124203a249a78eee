import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { runCli } from '../__testUtils__/runCli';

let cwd: string;
beforeEach(async () => {
  cwd = await mkdtemp(join(tmpdir(), 'promotions-config-'));
});
afterEach(() => rm(cwd, { recursive: true }));

async function write(file: string, content: unknown) {
  const text = typeof content === 'string' ? content : stringify(content);
  await writeFile(join(cwd, file), text);
}

async function validate(content: unknown, env = {}) {
  await write('app-config.yaml', content);
  return runCli(['validate', 'app-config.yaml'], { cwd, env });
}

const sender = (name: string, secret: string) => ({ name, secrets: [secret] });

it.each([
  [{ environments: [{ name: 'a' }, { name: 'a' }] }, 'duplicate name a'],
  [{ senders: [sender('ci', 'short')] }, 'promotions.senders[0].secrets[0]'],
  [{ templates: { documents: ['kind: X'] } }, 'templates.documents[0]'],
  [{ helm: { command: './helm' } }, 'promotions.helm.command'],
  [
    { kubernetes: { argocd: [{ cluster: 'main', url: 'ftp://example.com' }] } },
    'promotions.kubernetes.argocd',
  ],
  [{ kubernetes: { customAuth: [{}] } }, 'promotions.kubernetes.customAuth'],
  [{ oci: { workloadIdentityHosts: ['a.b'] } }, 'workloadIdentityHosts'],
  [{ gitea: { webhookSecrets: ['short'] } }, 'promotions.gitea.webhookSecrets'],
  ['text', 'promotions'],
])('reports the error of the backend for %j', async (promotions, message) => {
  const { code, stdout } = await validate({ promotions });

  expect(stdout).toMatch(/^app-config.yaml: error: /);
  expect(stdout).toContain(message);
  expect(code).toBe(1);
});

it("checks the permission policy's roles", async () => {
  const permission = { promotions: { admins: ['platform'] } };

  expect((await validate({ permission })).stdout).toContain(
    'permission.promotions.admins[0]: must be a group or user',
  );
});

it.each([
  [{ promotions: { grant: [] } }, 'Did you mean `grants`?'],
  [
    {
      promotions: {
        policies: [{ name: 'p', environments: ['prod'], autoPromotion: true }],
      },
    },
    'Unknown environment `prod`',
  ],
  [{ promotion: {} }, 'No `promotions` key'],
  ['', 'No `promotions` key'],
])('warns about %j', async (content, message) => {
  const { code, stdout } = await validate(content);

  expect(stdout).toContain(message);
  expect(code).toBe(0);
});

const GATES = [{ name: 'review', approval: { count: 1 } }];
const FOR_PROD = { name: 'p', environments: ['prod'], gates: GATES };

it.each([
  [{ policies: [FOR_PROD] }, 'Unknown environment `prod`'],
  [{ policy: [{ name: 'p', gates: GATES }] }, '`promotions.policies`'],
])('fails for a rule that cannot apply: %j', async (promotions, message) => {
  const { code, stdout } = await validate({ promotions });

  expect(stdout).toContain(message);
  expect(code).toBe(1);
});

it('accepts an environment that is managed through the API', async () => {
  await write('app-config.yaml', { promotions: { policies: [FOR_PROD] } });
  const args = ['validate', 'app-config.yaml', '--environment', 'prod'];

  expect(await runCli(args, { cwd })).toMatchObject({ code: 0 });
});

it('accepts a custom source in a policy', async () => {
  const gates = [{ name: 'scan', check: { uses: 'acme-scanner' } }];
  const { stdout } = await validate({
    promotions: { policies: [{ name: 'p', gates }] },
  });

  expect(stdout).toBe('Valid: 0 errors and 0 warnings in 1 file.\n');
});

it('uses the values of variables, their fallbacks, or placeholders', async () => {
  const promotions = {
    senders: [sender('a', '${A}'), sender('b', '${B}')],
    limits: { requestBytes: '${BYTES:-262144}' },
  };
  const unset = await validate({ promotions });
  const short = await validate({ promotions }, { A: 'hunter2' });

  expect(unset.stderr).toContain('unset environment variables: A, B.');
  expect(unset.code).toBe(0);
  expect(short.stdout).toContain('promotions.senders[0].secrets[0]');
  expect(short.stdout).not.toContain('hunter2');
});

it.each([
  [{ grants: [{ name: 'a', repositories: [{ url: '${UNSET}' }] }] }],
  [{ grants: [{ name: 'a', hosts: [{ host: '${UNSET_HOST}' }] }] }],
  [{ limits: { requestBytes: '${UNSET}' } }],
  [{ pauseAutomation: '${UNSET}' }],
])('reports no error for the unset variable in %j', async promotions => {
  const { code, stdout } = await validate({ promotions });

  expect(stdout).toContain('warning: The check stopped at a value');
  expect(code).toBe(0);
});

it('still reports the errors beside an unset variable', async () => {
  const repositories = [{ url: '${UNSET}' }, { url: 'nowhere' }];
  const { code, stdout } = await validate({
    promotions: { grants: [{ name: 'a', repositories }] },
  });

  expect(stdout).toContain('repositories[1].url');
  expect(stdout).not.toContain('repositories[0].url');
  expect(code).toBe(1);
});

it('follows includes, but not those of other sections', async () => {
  await write('more.yaml', { promotions: { grants: [{}] } });
  const { stdout } = await validate({
    integrations: { $include: 'only-on-the-server.yaml' },
    promotions: { $include: 'more.yaml#promotions' },
  });

  expect(stdout).toContain('promotions.grants[0].name');
});

it.each([
  ['promotions: [', 'at line 1'],
  ['promotions: { $include: none.yaml }', 'none.yaml'],
])('reports that %s cannot be loaded', async (text, message) => {
  const { code, stdout } = await validate(text);

  expect(stdout).toContain(message);
  expect(code).toBe(1);
});

it('merges files in order, and warns about entries that are lost', async () => {
  await write('app-config.yaml', {
    promotions: { secrets: { token: 'long enough' }, grants: [{ name: 'a' }] },
  });
  await write('team.yaml', {
    promotions: { grants: [{ name: 'b', secrets: ['token'] }] },
  });
  const run = (...args: string[]) => runCli(['validate', ...args], { cwd });
  const merged = await run(
    '--json',
    'app-config.yaml',
    '--config',
    'team.yaml',
  );

  expect((await run('--config', 'team.yaml')).code).toBe(1);
  expect(JSON.parse(merged.stdout).files).toMatchObject([
    {
      file: 'app-config.yaml + team.yaml',
      errors: [],
      warnings: [
        {
          message:
            'promotions.grants in team.yaml replaces the list in app-config.yaml, which drops a. Move all entries to one file.',
        },
      ],
    },
  ]);
});

it.each([
  [[], 'Specify the files to validate.'],
  [['app-config.yaml'], 'Cannot read app-config.yaml: it does not exist.'],
])('rejects the arguments %j', async (args, message) => {
  expect(await runCli(['validate', ...args], { cwd })).toMatchObject({
    code: 2,
    stderr: `${message}\n`,
  });
});
