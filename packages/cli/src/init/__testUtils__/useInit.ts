import { execFileSync } from 'node:child_process';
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
import { parse } from 'yaml';
import { CliOptions, runCli } from '../../__testUtils__/runCli';
// Loads the command before the first test's time limit starts.
import '../command';
import { Report } from '../report';
import { Files, textsOf, URL } from './repositories';

/** Gives each test an empty folder, with a checkout in `gitops`. */
export function useInit(defaults: CliOptions = {}) {
  let cwd: string;
  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'init-'));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  const git = (...args: string[]) =>
    execFileSync('git', args, { cwd: join(cwd, 'gitops'), encoding: 'utf8' });
  const run = (args: string[], options?: CliOptions) =>
    runCli(args, { ...defaults, cwd, ...options });

  async function commit(files: Files) {
    for (const [file, text] of Object.entries(textsOf(files))) {
      await mkdir(dirname(join(cwd, 'gitops', file)), { recursive: true });
      await writeFile(join(cwd, 'gitops', file), text);
    }
    git('init', '--quiet', '--initial-branch=main');
    git('config', 'remote.origin.url', URL);
    git('add', '.');
  }
  const read = async (file: string) =>
    parse(await readFile(join(cwd, file), 'utf8'));

  /** Runs `init shop --json` on the files. */
  async function init(files: Files, ...options: string[]) {
    await commit(files);
    const { code, stdout } = await run([
      'init',
      'shop',
      'gitops',
      '--json',
      ...options,
    ]);
    const report: Report & { message?: string; commands?: string[] } =
      JSON.parse(stdout);
    const written = (await readdir(cwd)).filter(name => name !== 'gitops');
    return {
      ...report,
      code,
      written,
      checks: report.stages?.map(
        ({ name, check }) => `${name} ${check.status}`,
      ),
      spec: code === 0 ? (await read('promotions.yaml')).spec : undefined,
    };
  }
  return { commit, git, init, read, run, folder: () => cwd };
}
