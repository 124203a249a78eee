import { createMockDirectory } from '@backstage/backend-test-utils';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { yamlUpdateRunner } from './yamlUpdate';

const directory = createMockDirectory();

const run = async (config: unknown) =>
  yamlUpdateRunner.run(
    createMockStepContext({
      config: yamlUpdateRunner.schema.config.parse(config),
      workDir: directory.resolve('work'),
    }),
  );
const content = (path: string) =>
  readFileSync(directory.resolve('work', path), 'utf8');

beforeEach(() => {
  directory.setContent({
    'work/dev/values.yaml': '# dev\nimage:\n  tag: 6.0.0 # now\nreplicas: 1\n',
    'outside.yaml': 'a: 1\n',
  });
});

describe('yaml-update', () => {
  it('sets values and keeps the rest of the file', async () => {
    const result = await run({
      path: 'dev/values.yaml',
      set: { 'image.tag': '6.1.0', replicas: 3 },
    });
    expect(content('dev/values.yaml')).toBe(
      '# dev\nimage:\n  tag: 6.1.0 # now\nreplicas: 3\n',
    );
    expect(result).toEqual({
      status: 'Succeeded',
      message: 'Set image.tag, replicas in dev/values.yaml.',
      output: { changed: true, files: ['dev/values.yaml'] },
    });
  });

  it('applies updates in order, after set', async () => {
    await run({
      path: 'dev/values.yaml',
      set: { replicas: 2 },
      updates: [
        { key: 'replicas', value: 3 },
        { key: 'extra.list[0]', value: 'x' },
      ],
      create: true,
    });
    expect(content('dev/values.yaml')).toBe(
      '# dev\nimage:\n  tag: 6.0.0 # now\nreplicas: 3\nextra:\n  list:\n    - x\n',
    );
  });

  it('keeps a JSON file JSON', async () => {
    writeFileSync(
      directory.resolve('work/package.json'),
      '{\n  "a": { "b": 1 }\n}\n',
    );
    await run({ path: 'package.json', set: { 'a.c': 'x' }, create: true });
    expect(content('package.json')).toBe('{\n  "a": { "b": 1, "c": "x" }\n}\n');
  });

  it('reports an unchanged file', async () => {
    expect(
      await run({ path: 'dev/values.yaml', set: { 'image.tag': '6.0.0' } }),
    ).toMatchObject({
      message: 'dev/values.yaml already has these values.',
      output: { changed: false, files: [] },
    });
  });

  it('changes nothing if a key is invalid', async () => {
    const before = content('dev/values.yaml');
    await expect(
      run({ path: 'dev/values.yaml', set: { replicas: 2, nope: 1 } }),
    ).rejects.toThrow("dev/values.yaml: Key 'nope' not found.");
    expect(content('dev/values.yaml')).toBe(before);
  });

  it.each([
    ['prod/values.yaml', "File 'prod/values.yaml' not found"],
    ['dev', "'dev' is a directory"],
    ['../outside.yaml', "contains '..'"],
    ['/etc/hosts', 'absolute path'],
    ['link.yaml', 'is a symbolic link'],
    ['folder/values.yaml', "'folder' is a symbolic link"],
    ['binary.yaml', 'is not valid UTF-8 text'],
    ['large.yaml', 'bytes, which exceeds the limit of'],
  ])('does not touch %s: %s', async (path, message) => {
    const work = (name: string) => directory.resolve('work', name);
    symlinkSync(directory.resolve('outside.yaml'), work('link.yaml'));
    symlinkSync(directory.resolve('.'), work('folder'));
    writeFileSync(work('binary.yaml'), Buffer.from([0x61, 0x3a, 0x20, 0xff]));
    writeFileSync(work('large.yaml'), 'a: 1\n'.padEnd(1_100_000, '#'));
    await expect(run({ path, set: { a: 2 } })).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
    expect(readFileSync(directory.resolve('outside.yaml'), 'utf8')).toBe(
      'a: 1\n',
    );
  });

  it.each([
    { path: 'x' },
    { path: 'x', set: {} },
    { set: { a: 1 } },
    { path: 'x', set: { a: 1 }, mode: 'fast' },
  ])('rejects %j', config => {
    expect(yamlUpdateRunner.schema.config.safeParse(config).success).toBe(
      false,
    );
  });

  it('declares that it builds the working directory', () => {
    expect(yamlUpdateRunner.buildsWorkDir).toBe(true);
  });
});
