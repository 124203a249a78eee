import { describeAnyDatabase } from '@promotions/testkit/databases';
import { outboundTo, startStage, TestEngine } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { httpRunner } from '../steps/http/http';
import { runnerOf } from '../worker/__testUtils__/work';

const ID = '1357924680135792469';
const THIRD = '0.33333333333333333333';
const JSON_TEXT = `{"text":"${ID}","id":${ID},"third":${THIRD}}`;

const write = (path: string, contents: string) => ({
  uses: 'file-write',
  with: { path, content: contents },
});

const parse = (format: string, contents: string, all = 'document') => [
  write('source', contents),
  {
    uses: `${format}-parse`,
    id: 'read',
    with: { path: 'source', outputs: { all } },
  },
];

const update = (format: string, contents: string, set: object) => [
  write('result', contents),
  { uses: `${format}-update`, with: { path: 'result', set, create: true } },
];

const ALL = '${{ outputs.read.all }}';
const BOTH = {
  id: '${{ outputs.read.all.id }}',
  text: '${{ outputs.read.all.text }}',
};
const SCALARS = { ...BOTH, third: '${{ outputs.read.all.third }}' };
const ASSIGNED = `id = ${ID}\ntext = "${ID}"\nthird = ${THIRD}\n`;

describeAnyDatabase('long numbers in stored outputs', databases => {
  let engine: TestEngine | undefined;
  let server: TestServer;
  beforeAll(async () => {
    server = await TestServer.start(() => ({ body: JSON_TEXT }));
  });
  afterEach(() => engine?.stop());
  afterAll(() => server.stop());

  /** Runs the steps, and returns the file `result`. */
  async function run(
    ...steps: Array<{
      uses: string;
      id?: string;
      with: Record<string, unknown>;
    }>
  ) {
    let file: string | undefined;
    const capture = runnerOf('capture', async ({ workDir }) => {
      file = await readFile(join(workDir, 'result'), 'utf8');
      return { status: 'Succeeded' };
    });
    const http: typeof httpRunner = {
      ...httpRunner,
      run: context =>
        httpRunner.run({ ...context, outbound: outboundTo(server.host) }),
    };
    engine = await startStage(databases, {
      stage: { promotion: { steps: [...steps, { uses: 'capture' }] } },
      runners: [capture, http],
    });
    const ended = await engine.waitForEnd(await engine.promote('1.0.0'));
    return { ...ended, file };
  }

  it.each([
    [
      'json',
      `{"id":"${ID}","text":${ID}}`,
      SCALARS,
      `{"id":${ID},"text":"${ID}","third":${THIRD}}`,
    ],
    [
      'json',
      '{\n  "a": 1\n}',
      { a: ALL },
      `{\n  "a": {\n    "text": "${ID}",\n    "id": ${ID},\n    "third": ${THIRD}\n  }\n}`,
    ],
    [
      'yaml',
      `id: "${ID}"\ntext: ${ID}\n`,
      SCALARS,
      `id: ${ID}\ntext: "${ID}"\nthird: ${THIRD}\n`,
    ],
    [
      'yaml',
      'a: 1\nb: {}\n',
      { a: ALL, b: ALL },
      `a:\n  text: "${ID}"\n  id: ${ID}\n  third: ${THIRD}\nb: { text: "${ID}", id: ${ID}, third: ${THIRD} }\n`,
    ],
    ['toml', `id = "${ID}"\ntext = ${ID}\n`, SCALARS, ASSIGNED],
    ['tfvars', `id = "${ID}"\ntext = ${ID}\n`, SCALARS, ASSIGNED],
    ['env', 'id=1\n', BOTH, `id=${ID}\ntext=${ID}\n`],
  ])('are numbers for %s-update of %j', async (format, before, set, after) => {
    const { file, message } = await run(
      ...parse('json', JSON_TEXT),
      ...update(format, before, set),
    );
    expect(file ?? message).toBe(after);
  });

  it.each([
    ['yaml', `id: ${ID}\ntext: "${ID}"\n${ID}: key\n`],
    ['yaml', `id: ${ID}\ntext: "${ID}"\n# ${'worker thread '.repeat(2000)}\n`],
    ['toml', ASSIGNED],
  ])('come from %s-parse (%#)', async (format, contents) => {
    const { file } = await run(
      ...parse(format, contents),
      ...update('json', '{"id":1}', BOTH),
    );
    expect(file).toBe(`{"id":${ID}, "text":"${ID}"}`);
  });

  it('pass from a response through other steps into requests, and stay text in the API', async () => {
    const request = { url: server.url, method: 'POST' };
    const { steps } = await run(
      {
        uses: 'http',
        id: 'get',
        with: { url: server.url, outputs: { all: 'response.body' } },
      },
      {
        uses: 'compose-output',
        id: 'read',
        with: { all: '${{ outputs.get.all }}' },
      },
      { uses: 'http', with: { ...request, json: ALL } },
      { uses: 'http', with: { ...request, body: `[${ALL}]` } },
      write('result', BOTH.id),
    );
    expect(server.recorded.slice(-2).map(({ body }) => body)).toEqual([
      JSON_TEXT,
      `[${JSON_TEXT}]`,
    ]);
    expect(steps[1].output).toEqual({
      all: { id: ID, text: ID, third: THIRD },
    });
  });

  it('stay numbers if an expression only selects them', async () => {
    const { file, message } = await run(
      ...parse('json', `[{"id": 1357924680135792468}, {"id": ${ID}}]`),
      ...update('json', '{"a":1}', {
        a: `\${{ outputs.read.all.filter(it, it.id == '${ID}' && it.id in outputs.read.all.map(x, x.id)).map(it, [it.id, string(it.id), 'v' + it.id, it.id.size(), {'${ID}': 1}[it.id]]) }}`,
      }),
    );
    expect(file ?? message).toBe(`{"a":[[${ID},"${ID}","v${ID}",19,1]]}`);
  });

  it('stay numbers in a secret output', async () => {
    const { file, steps } = await run(
      ...parse(
        'json',
        JSON_TEXT.replace('{', '{"key":"${{ secrets.token }}",'),
      ),
      ...update('json', '{"id":1}', BOTH),
    );
    expect(steps[1].output).toEqual({ all: '***' });
    expect(file).toBe(`{"id":${ID}, "text":"${ID}"}`);
  });

  it('are refused if they exceed a TOML integer', async () => {
    const { message } = await run(
      ...parse('json', '9223372036854775808'),
      ...update('toml', 'a = 1\n', { a: ALL }),
    );
    expect(message).toContain('does not fit the 64 bits of a TOML integer');
  });
});
