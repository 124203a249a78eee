import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expectEqual, expectMatch } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';

const run = promisify(execFile);
const root = path.resolve(__dirname, '../../..');

export const commandLine: Scenario = {
  name: 'the packed command line releases a version to production in one line',
  releaseOnly: true,
  async run({ demo }) {
    const cwd = await fs.mkdtemp(path.join(os.tmpdir(), 'promotions-ci-'));
    try {
      await install(cwd);
      await demo.pipeline('podinfo');
      await demo.release('podinfo');
      const [hash, tag] = await withClone(demo, 'podinfo', async ({ git }) => [
        await git('rev-parse', 'HEAD'),
        await git('describe', '--tags'),
      ]);
      const repository = `http://127.0.0.1:${
        new URL(demo.gitUrl).port
      }/git/podinfo.git`;
      const env = {
        PATH: process.env.PATH,
        PROMOTIONS_URL: demo.url,
        PROMOTIONS_TOKEN: await demo.token('rita'),
      };
      const promotions = async (line: string) => {
        const program = path.join(cwd, 'node_modules/.bin/promotions');
        return (await run(program, line.split(' '), { cwd, env })).stdout;
      };

      const released = await promotions(
        `create-version podinfo --commit ${repository}@${hash} --commit-tag ${tag} --promote-to dev,staging,prod --timeout 3m`,
      );

      expectEqual(released, `${tag} is released in prod.\n`, 'the output');
      expectMatch(
        await withClone(demo, 'podinfo-deploy', ({ read }) =>
          read('prod/values.yaml'),
        ),
        new RegExp(hash),
      );
      expectMatch(
        await promotions('status podinfo'),
        new RegExp(`^prod +${tag} `, 'm'),
      );
      expectMatch(await promotions('logs podinfo prod'), /\[git-push\]/);
    } finally {
      await fs.rm(cwd, { recursive: true, force: true });
    }
  },
};

/** Installs the packed file, which must work without a registry. */
async function install(cwd: string): Promise<void> {
  const file = path.join(cwd, 'cli.tgz');
  await run('yarn', ['workspace', '@promotions/cli', 'pack', '--out', file], {
    cwd: root,
  });
  await fs.writeFile(path.join(cwd, 'package.json'), '{}');
  await run('npm', ['install', '--offline', '--no-audit', file], { cwd });
}
