import { readFile, writeFile } from 'node:fs/promises';
import { createChartWorkspace } from '../__testUtils__/chartWorkspace';

const work = createChartWorkspace();

describe('Helm', () => {
  it('reports a missing executable', async () => {
    work.use({ command: 'no-such-helm' });
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message:
        "Helm is not installed on the backend host: 'no-such-helm' not found. Install Helm 3.16 or later, or set its path in promotions.helm.command.",
    });
    expect(work.left()).toEqual([]);
  });

  it.each([
    ['v3.15.4+gfa9efb0', 'which is too old. Install Helm 3.16 or later.'],
    ['v2.17.0+ga690bad', 'which is too old.'],
    ['git version 2.50.0', 'did not report a Helm version'],
  ])('is rejected if it reports %s', async (version, message) => {
    work.script(`echo '${version}'`);
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(message),
    });
  });

  it.each(['v3.16.0', 'v3.20.1+gabc', 'v4.0.0', 'v10.0.0'])(
    'is accepted if it reports %s, and is checked once',
    async version => {
      const versionCalls = work.resolve('asked');
      work.script(
        `case "$1" in version) echo ${version}; echo 1 >> ${versionCalls};; *) echo 'kind: X';; esac`,
      );
      await work.run();
      expect(await work.run()).toMatchObject({ status: 'Succeeded' });
      expect(await readFile(versionCalls, 'utf8')).toBe('1\n');
    },
  );

  it('is checked again after a failed version check', async () => {
    work.script('echo v3.1.0');
    await expect(work.run()).rejects.toThrow('too old');
    await writeFile(
      work.resolve('helm.sh'),
      "#!/bin/sh\ncase $1 in version) echo v3.16.0;; *) echo 'kind: X';; esac\n",
    );
    expect(await work.run()).toMatchObject({ status: 'Succeeded' });
  });

  it('receives configured values only as option values or after --', async () => {
    const log = work.resolve('arguments');
    work.script(
      `case "$1" in version) echo v4.0.0;; *) printf '%s\\n' "$@" > ${log};; esac`,
    );
    await work.run({
      namespace: 'prod',
      kubeVersion: '1.33.0',
      apiVersions: ['v1', 'example.com/v1'],
      includeCRDs: true,
      skipTests: true,
      disableHooks: true,
      skipSchemaValidation: true,
      values: { '--enable-dns': '--post-renderer=x' },
    });
    const given = (await readFile(log, 'utf8')).trim().split('\n');
    expect(given.slice(0, -1)).toEqual([
      'template',
      '--values=-',
      '--namespace=prod',
      '--kube-version=1.33.0',
      '--api-versions=v1',
      '--api-versions=example.com/v1',
      '--include-crds',
      '--skip-tests',
      '--no-hooks',
      '--skip-schema-validation',
      '--',
      'app',
    ]);
  });
});
