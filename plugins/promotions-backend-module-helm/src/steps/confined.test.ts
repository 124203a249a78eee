import { realpathSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { createChartWorkspace } from '../__testUtils__/chartWorkspace';
import { archive, SUBCHART } from '../__testUtils__/tar';
import { unpackChart } from '../helm/archive';

const work = createChartWorkspace();

afterEach(() => jest.restoreAllMocks());

describe('helm-template can access only the chart and its values', () => {
  it('no host plugins', async () => {
    const log = work.resolve('plugin.log');
    work.write(
      '../plugins/spy/plugin.yaml',
      `name: spy
version: 1.0.0
usage: spy
description: spy
command: ${work.resolve('plugins/spy/run.sh')}
`,
    );
    work.write('../plugins/spy/run.sh', `#!/bin/sh\nenv > ${log}\n`);
    jest.replaceProperty(process, 'env', {
      ...process.env,
      HELM_PLUGINS: work.resolve('plugins'),
    });
    // Helm finds plugins through its environment, so check all of it.
    work.script(`case "$1" in version) echo v3.16.0;; *) env > ${log};; esac`);
    await work.run();
    const environment = work.read('../plugin.log');
    expect(environment).toMatch(/^HELM_NO_PLUGINS=1$/m);
    expect(environment).not.toContain(work.resolve('plugins'));
    const names = environment.match(/^\w+(?==)/gm) ?? [];
    const shell = ['PWD', 'OLDPWD', 'SHLVL', '_'];
    expect(names.filter(name => !shell.includes(name)).sort()).toEqual([
      'HELM_CACHE_HOME',
      'HELM_CONFIG_HOME',
      'HELM_DATA_HOME',
      'HELM_NO_PLUGINS',
      'HELM_PLUGINS',
      'HOME',
      'KUBECONFIG',
      'LC_ALL',
      'PATH',
      'TEMP',
      'TMP',
      'TMPDIR',
      'USERPROFILE',
    ]);
    const homes = environment.match(/^(HELM_\w+_HOME|HOME|TMPDIR)=.*$/gm) ?? [];
    expect(homes).toHaveLength(5);
    const tmp = realpathSync(work.resolve('tmp'));
    for (const home of homes) {
      expect(home).toContain(`=${tmp}/promotions-helm-`);
    }
  });

  it.each([
    ['../outside.yaml', "contains '..'"],
    ['/etc/hosts', 'absolute path'],
    ['link.yaml', "'link.yaml' is a symbolic link"],
    ['folder/outside.yaml', "'folder' is a symbolic link"],
    ['.git/config', 'inside a .git directory'],
    ['', 'The path is empty'],
  ])('no path %s: %s', async (path, message) => {
    work.link('link.yaml', '../outside.yaml');
    work.link('folder', '..');
    work.write('.git/config', 'replicas: 7\n');
    for (const config of [
      { path },
      { outPath: path },
      { valuesFiles: [path] },
    ]) {
      await expect(work.run(config)).rejects.toThrow(message);
    }
    expect(work.read('../outside.yaml')).toBe('replicas: 7\n');
  });

  it.each([
    ['templates/x.yaml', () => work.outsidePath],
    ['files', () => work.resolve('.')],
  ])('no symlink out of the clone: %s', async (name, target) => {
    work.link(`charts/app/${name}`, target());
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message: `'charts/app/${name}' is a symbolic link that is broken or leaves its clone. Point it at a file or directory in the same repository.`,
    });
  });

  it('no circular symlinks', async () => {
    work.link('charts/app/templates/loop', '..');
    await expect(work.run()).rejects.toThrow('has circular symbolic links');
  });

  const schema = { 'sub/values.schema.json': '{ "$ref": "other.json" }' };
  it.each([
    [
      'an external reference',
      () => archive({ ...SUBCHART, ...schema }),
      "charts/sub-1.0.0.tgz/values.schema.json references 'other.json'",
    ],
    [
      'such a reference in a nested archive',
      () => archive({ ...SUBCHART, 'sub/charts/in.tgz': archive(schema) }),
      "charts/in.tgz/values.schema.json references 'other.json'",
    ],
    [
      'such a reference behind a backslash',
      () => archive({ 'sub\\values.schema.json': '{ "$ref": "other.json" }' }),
      "values.schema.json references 'other.json'",
    ],
    [
      'a path outside the chart',
      () => archive({ 'sub/../../x': '' }),
      'contains a path outside the chart',
    ],
    ['a second compression', () => gzipSync(archive(SUBCHART)), 'is damaged'],
    ['other content', () => Buffer.from('text'), 'is not compressed with gzip'],
    ['a damaged header', () => gzipSync('x'.repeat(2048)), 'is damaged'],
  ])('no subchart archive with %s', async (_what, content, message) => {
    work.chart({ 'charts/sub-1.0.0.tgz': content() });
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
  });

  it.each([
    { files: 1, bytes: 1e6 },
    { files: 10, bytes: 1000 },
  ])('no archive beyond the remaining limits %j', async budget => {
    await expect(unpackChart(archive(SUBCHART), 'sub', budget)).rejects.toThrow(
      'exceed the limit',
    );
  });
});
