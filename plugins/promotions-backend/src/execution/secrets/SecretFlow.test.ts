import { createMockDirectory } from '@backstage/backend-test-utils';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { builtInSteps } from '../steps';
import {
  MemoryHost,
  promotionOf,
  runnerOf,
  StepSpec,
} from '../worker/__testUtils__/work';
import { HIDDEN } from './SecretFlow';

const SECRET = 'Xq7Z-Wv9K-Jm3P';
const directory = createMockDirectory();
let secret: string;
let received: unknown[];

beforeEach(() => {
  secret = SECRET;
  received = [];
  directory.clear();
});

const runners: StepRunner[] = [
  ...builtInSteps,
  runnerOf('use', ({ config, logger }) => {
    received.push(config.value);
    logger.info(`Using ${config.value}`);
    return { status: 'Succeeded', message: `${config.value}`, output: config };
  }),
  runnerOf(
    'publish',
    ({ config }) => {
      received.push(config.value);
      return { status: 'Succeeded' };
    },
    { secretFields: [] },
  ),
  runnerOf(
    'link',
    async ({ workDir }) => {
      await mkdir(join(workDir, 'links'));
      await symlink('../real.yaml', join(workDir, 'links/a.yaml'));
      return { status: 'Succeeded' };
    },
    { files: () => ({}) },
  ),
  runnerOf('watch', ({ config }) => ({
    status: 'Succeeded',
    healthChecks: [{ type: 'Healthy', uses: 'http', with: config }],
  })),
];

const write = (path: string, token = '${{ secrets.token }}'): StepSpec => ({
  id: `write-${path.replace(/\W/g, '-')}`,
  uses: 'file-write',
  with: { path, content: `token: ${token}` },
});
const read = (path: string, piece = 'document.token.split("-")[1]') => ({
  id: 'read',
  uses: 'yaml-parse',
  with: { path, outputs: { piece } },
});
const given = (uses: string, value = '${{ outputs.read.piece }}') => ({
  uses,
  with: { value },
});
const WAIT = { uses: 'wait', with: { duration: '1m' } };

function hostOf(...steps: StepSpec[]) {
  return new MemoryHost(promotionOf(steps), runners, {
    workDirBase: directory.path,
    secrets: async () => ({
      values: new Map([['token', secret]]),
      refusal: () => undefined,
    }),
  });
}

/** Runs to the end, and checks that no part of the secret was stored or logged. */
async function finish(host: MemoryHost) {
  await host.untilItEnds();
  const stored = JSON.stringify(
    [host.saved, host.log, host.finished, host.watched],
    // Random ciphertext can contain any short text.
    (key, value) => (key === 'data' ? undefined : value),
  );
  expect(stored).not.toMatch(/Xq7Z|Wv9K|Jm3P/i);
  return host;
}

const run = (...steps: StepSpec[]) => finish(hostOf(...steps));

describe('a value that is read back from a file with a secret', () => {
  it('is usable by later steps, whose results are secret too', async () => {
    const host = await run(write('a.yaml'), read('./a.yaml'), given('use'));
    expect(received).toEqual(['Wv9K']);
    expect(host.step('read')?.output).toMatchObject({ piece: '***' });
    expect(host.step('use')).toMatchObject({
      message: HIDDEN,
      output: { value: '***' },
    });
  });

  it.each([
    '${{ outputs.read.piece.lowerAscii() }}',
    '${{ outputs }}',
    '${{ outputs["re" + "ad"].piece }}',
    '${{ [outputs.read].map(one, one.piece) }}',
  ])('cannot be published as %s', async value => {
    const host = await run(write('a'), read('a'), given('publish', value));
    expect(host.finished?.message).toContain('`value` cannot contain a secret');
    expect(received).toEqual([]);
  });

  it('cannot be published through the parameter of a bundle', async () => {
    const parameters = { p: '${{ outputs.read.piece }}' };
    const host = await run(write('a'), read('a'), {
      ...given('publish', '${{ parameters.p }}'),
      id: 'b/publish',
      bundle: { id: 'b', name: 'b', parameters, continueOnError: false },
    });
    expect(host.finished?.message).toContain('cannot contain a secret');
  });

  it('cannot be stored in a health check', async () => {
    const host = await run(write('a'), read('a'), given('watch'));
    expect(host.finished?.message).toContain('computed from a secret');
  });

  it('stays secret through copies, updates and other files', async () => {
    const host = await run(
      write('one/a'),
      { uses: 'copy', with: { from: 'one', to: 'two' } },
      read('two/a'),
      write('b', 'none'),
      {
        uses: 'yaml-update',
        with: { path: 'b', set: { token: '${{ outputs.read.piece }}' } },
      },
      { ...read('b', 'document.token.lowerAscii()'), id: 'again' },
      given('use', '${{ outputs.again.piece }}'),
    );
    expect(host.finished?.phase).toBe('Succeeded');
    expect(received).toEqual(['wv9k']);
  });

  it.each<[string, StepSpec[]]>([
    ['a parse step', [read('a', '{"a": 1}[document.token.split("-")[1]]')]],
    [
      '`with`',
      [read('a'), given('use', '${{ {"a": 1}[outputs.read.piece] }}')],
    ],
    ['`if`', [read('a'), { uses: 'use', if: 'outputs.read.piece' }]],
  ])('is not quoted by an error in %s', async (_, steps) => {
    const host = await run(write('a'), ...steps);
    expect(host.finished?.message).toContain(HIDDEN);
  });

  it('can decide an `if`', async () => {
    const condition = 'outputs.read.piece.size() == 4';
    await run(write('a'), read('a'), { ...given('use', 'x'), if: condition });
    expect(received).toEqual(['x']);
  });

  it.each([
    ['is intact', () => {}],
    ['is lost', () => directory.clear()],
  ])('survives restarts when the working directory %s', async (_, restart) => {
    const again = { ...WAIT, id: 'again' };
    const host = hostOf(write('a'), WAIT, read('a'), again, given('use'));
    for (let session = 0; session < 2; session++) {
      await host.advance();
      host.time += 60_000;
      restart();
    }
    await finish(host);
    expect(received).toEqual(['Wv9K']);
  });

  it('is unavailable once the secret has changed', async () => {
    const host = hostOf(write('a'), read('a'), WAIT, given('use'));
    await host.advance();
    secret = 'another-secret';
    await finish(host);
    expect(host.finished?.message).toContain('a secret has changed');
    expect(received).toEqual([]);
  });
});

describe('a public value in a file with a secret', () => {
  const file = (content: string): StepSpec => ({
    uses: 'file-write',
    with: { path: 'a', content },
  });
  const update = (key: string, value = '${{ secrets.token }}'): StepSpec => ({
    id: 'update',
    uses: 'yaml-update',
    with: { path: 'a', create: true, updates: [{ key, value }] },
  });
  const VALUES = file('{ "list": [{ "tag": "v1" }, "${{ secrets.token }}"] }');
  const TAG = 'document.list[0].tag';

  it.each<[string, StepSpec[]]>([
    ['written', [VALUES, read('a', TAG)]],
    ['JSON', [VALUES, { ...read('a', TAG), uses: 'json-parse' }]],
    ['computed', [VALUES, read('a', 'documents[0].list[0].map(k, "v1")[0]')]],
    ['read after a wait', [VALUES, WAIT, read('a', TAG)]],
    [
      'copied',
      [VALUES, { uses: 'copy', with: { from: 'a', to: 'b' } }, read('b', TAG)],
    ],
  ])('can be published if it is %s', async (_, steps) => {
    await run(...steps, given('publish'));
    expect(received).toEqual(['v1']);
  });

  it('is distinguished from a secret that has several lines', async () => {
    secret = 'Xq7Z: "a"\nWv9K, Jm3P';
    const steps = [file('tag: v1'), update('token')];
    await run(...steps, read('a', 'document.tag'), given('publish'));
    await run(...steps, read('a', 'document.token.size()'), given('publish'));
    expect(received).toEqual(['v1']);
  });

  it.each<[string, string, StepSpec[], string]>([
    ['a test of it', SECRET, [VALUES], 'document.list[1].startsWith("A")'],
    ['its parent', SECRET, [VALUES], 'document.list.map(v, v)[1].size()'],
    ['its text', SECRET, [VALUES], 'asWritten.document.list[1].size()'],
    [
      'the rest of it after an escape',
      `41${SECRET}`,
      [file('a: "\\x${{ secrets.token }}"')],
      'document.a',
    ],
    [
      'a part that became a key',
      'Xq7Z.Wv9K.Jm3P',
      [file('a: {}'), update('a.${{ secrets.token }}', 'x')],
      'document.a',
    ],
    [
      'a part that an update left',
      'Xq7Z,Wv9K,Jm3P',
      [file('a: [${{ secrets.token }}]'), update('a[0]', 'x')],
      'document.a[1]',
    ],
    [
      'a part that was written back',
      SECRET,
      [
        write('a'),
        { ...read('a'), id: 'part' },
        update('token', '${{ outputs.part.piece }}'),
      ],
      'document.token',
    ],
  ])('does not include %s', async (_, value, steps, expression) => {
    secret = value;
    const host = await run(...steps, read('a', expression), given('publish'));
    expect(host.finished?.message).toContain('cannot contain a secret');
  });

  it('does not include a secret that was rotated in the meantime', async () => {
    const steps = [write('a'), WAIT, read('a', 'document.token')];
    const host = hostOf(...steps, given('publish'));
    await host.advance();
    secret = 'another-secret';
    await finish(host);
    expect(received).toEqual([]);
  });
});

describe('values beside a secret', () => {
  it('stay public in other files, and in the outputs of the step that wrote it', async () => {
    await run(
      write('a'),
      write('ab', 'x-public'),
      read('ab'),
      given(
        'publish',
        '${{ outputs.read.piece }} ${{ outputs["write-a"].changed }}',
      ),
    );
    expect(received).toEqual(['public true']);
  });

  it('stay public in the other members of compose-output', async () => {
    const host = await run(
      {
        id: 'c',
        uses: 'compose-output',
        with: { token: '${{ secrets.token }}', region: 'eu' },
      },
      given('publish', '${{ outputs.c.region }}'),
      given('use', '${{ outputs.c.token.substring(0, 4) }}'),
    );
    expect(received).toEqual(['eu', 'Xq7Z']);
    expect(host.step('c')?.output).toMatchObject({
      token: '***',
      region: 'eu',
    });
  });

  it('stay public in a step that does not use the working directory', async () => {
    const host = await run(write('a'), given('use', 'hello'));
    expect(host.step('use')?.message).toBe('hello');
  });
});

it.each([
  ['links/a.yaml', 'real.yaml'],
  ['real.yaml', 'links/a.yaml'],
  ['real.yaml', 'copy/a.yaml'],
])(
  'follows a secret through a symbolic link from %s to %s',
  async (to, from) => {
    await finish(
      hostOf(
        { ...write('real.yaml', 'none'), id: 'create' },
        { uses: 'link', with: {} },
        write(to),
        { uses: 'copy', with: { from: 'links', to: 'copy' } },
        read(from),
        given('use'),
      ),
    );
    expect(received).toEqual(['Wv9K']);
  },
);

it('keeps a resource with a secret out of the check of an overlay', async () => {
  const file = (path: string, content: string) => ({
    ...write(path),
    with: { path, content },
  });
  const host = await run(
    file('pod.yaml', 'containers: [{ image: a/${{ secrets.token }} }]'),
    file('kustomization.yaml', 'resources: [pod.yaml]'),
    {
      uses: 'kustomize-set-image',
      with: { images: [{ name: 'b', tag: '1' }] },
    },
  );
  expect(host.finished?.phase).toBe('Succeeded');
});
