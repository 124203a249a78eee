import {
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runCli } from '../__testUtils__/runCli';
import {
  manifests,
  resource,
  stage,
  warehouse,
} from './__testUtils__/kargoProject';

const PROJECT = [
  resource('Project', 'shop'),
  warehouse(),
  stage('dev'),
  stage('prod', ['dev']),
];
const TEXT = manifests(...PROJECT);
const DOCUMENT = `# Imported from Kargo.
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: shop
spec:
  origins:
    - name: web
      subscriptions:
        - image:
            repository: registry.example.com/shop/web
            constraint: '>=0.0.0-0'
  stages:
    - name: dev

    - name: prod
`;

describe('import', () => {
  let cwd: string;
  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'import-'));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  async function run(
    args: string,
    files: Record<string, string | Buffer> = {},
    stdin?: string,
  ) {
    for (const [name, content] of Object.entries(files)) {
      await mkdir(dirname(join(cwd, name)), { recursive: true });
      await writeFile(join(cwd, name), content);
    }
    return runCli(['import', ...args.split(' ')], { cwd, stdin });
  }
  const read = (name: string) => readFile(join(cwd, name), 'utf8');

  const listed = PROJECT.map(item => ({
    ...item,
    metadata: {
      ...item.metadata,
      uid: '1',
      managedFields: [{ manager: 'kubectl' }],
    },
    status: { phase: 'Steady' },
  }));
  const list = { apiVersion: 'v1', kind: 'List', items: listed };

  it.each([
    ['several documents', TEXT],
    ['a byte order mark and CRLF', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
    ['the output of kubectl', manifests(list)],
    ['JSON', JSON.stringify(list, undefined, '\t')],
    [
      'anchors and merge keys',
      `${manifests(...PROJECT.slice(0, 2))}---
kind: List
items:
  - &stage
    apiVersion: kargo.akuity.io/v1alpha1
    kind: Stage
    metadata: { name: dev }
    spec: { requestedFreight: [{ origin: &web { name: web }, sources: { direct: true } }] }
  - <<: *stage
    metadata: { name: prod }
    spec: { requestedFreight: [{ origin: *web, sources: { stages: [dev] } }] }
`,
    ],
  ])('reads %s', async (_, content) => {
    const result = await run('in.yaml', { 'in.yaml': content });
    expect(result).toMatchObject({ code: 0, stderr: '' });
    expect(await read('promotions.yaml')).toBe(DOCUMENT);
  });

  it('reads standard input, and names the entity and its annotation', async () => {
    const { stdout } = await run(
      '- --entity resource:sales/store -o out',
      {},
      TEXT,
    );
    expect(stdout).toContain('Import complete.');
    expect(stdout).toMatch(
      /promotions install --modules oci\n[^]*Restart the backend/,
    );
    expect(stdout).toContain('resource:sales/store');
    expect(stdout).toContain('promotions/pipeline-ref: dir:./promotions.yaml');
    expect(await read('out/app-config.promotions.yaml')).toContain(
      'metadata.name: store',
    );
  });

  it('writes one document for each project in a folder, and skips unrelated files', async () => {
    const other = TEXT.replace('name: shop', 'name: blog').replaceAll(
      '  namespace: shop\n',
      '',
    );
    const { code } = await run('in -o out', {
      'in/shop/all.yml': TEXT,
      'in/blog/all.yaml': other,
      'in/chart/service.yaml':
        'apiVersion: v1\nkind: Service\nspec: {{ .Values.spec }}',
      'in/broken.yaml': 'apiVersion: v1\nkind: Service\n  a: [',
    });
    expect(code).toBe(0);
    expect(await readdir(join(cwd, 'out'))).toEqual([
      'app-config.promotions.yaml',
      'blog.promotions.yaml',
      'shop.promotions.yaml',
    ]);
    expect(await read('out/shop.promotions.yaml')).toBe(DOCUMENT);
    expect(await run('in --entity shop')).toMatchObject({ code: 2 });
  });

  it('writes nothing if a file exists, unless forced', async () => {
    const result = await run(
      '-',
      { 'app-config.promotions.yaml': 'mine' },
      TEXT,
    );
    expect(result).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--force'),
    });
    expect(await readdir(cwd)).toEqual(['app-config.promotions.yaml']);
    expect(await run('- --force', {}, TEXT)).toMatchObject({ code: 0 });
  });

  it('lists an unknown field with its file and line, and exits with 1', async () => {
    const text = `${TEXT}  retries: 3\n`;
    const line = TEXT.split('\n').length;
    const { code, stdout } = await run('in.yaml', { 'in.yaml': text });
    expect(code).toBe(1);
    expect(stdout).toContain(`in.yaml:${line}  Stage prod: spec.retries`);
    expect(
      JSON.parse((await run('in.yaml --force --json')).stdout),
    ).toMatchObject({
      outcome: 'failed',
      pipelines: [{ name: 'shop', file: 'promotions.yaml', errors: [] }],
      findings: [
        { kind: 'changed' },
        { kind: 'untranslated', file: 'in.yaml', line },
      ],
    });
  });

  it('lists the errors of a document that is not valid', async () => {
    const { code, stdout } = await run(
      '-',
      {},
      TEXT.replace('shop/web', '<team>/web'),
    );
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /Errors in the result \(1\):\n {2}promotions.yaml:11/,
    );
  });

  it.each([
    [
      'a Helm template',
      TEXT.replace('name: dev', 'name: {{ .Values.stage }}'),
      1,
      'Render it first',
    ],
    ['invalid YAML', `${manifests(stage('dev'))}  a: [`, 1, 'Invalid YAML'],
    [
      'a circular alias',
      `${manifests(stage('dev'))}  a: &a [*a]`,
      1,
      'nested more than',
    ],
    ['a project without stages', manifests(warehouse()), 1, 'has no Stage'],
    [
      'other resources',
      'apiVersion: v1\nkind: Service',
      2,
      'No pipeline found',
    ],
  ])('explains %s', async (_, text, code, message) => {
    expect(await run('-', {}, text)).toMatchObject({
      code,
      stderr: expect.stringContaining(message),
    });
    expect(await readdir(cwd)).toEqual([]);
  });

  it('refuses a missing path', async () => {
    expect(await run('nowhere')).toMatchObject({
      code: 2,
      stderr: 'nowhere does not exist.\n',
    });
  });

  it('never copies the values of a Secret', async () => {
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name: 'git',
        namespace: 'shop',
        labels: { 'kargo.akuity.io/cred-type': 'git' },
      },
      stringData: { password: 'correct-horse' },
    };
    const { stdout } = await run('- --json', {}, manifests(...PROJECT, secret));
    const configuration = await read('app-config.promotions.yaml');
    expect(configuration).toContain('Secret shop/git');
    expect(
      stdout + configuration + (await read('promotions.yaml')),
    ).not.toContain('horse');
  });
});
