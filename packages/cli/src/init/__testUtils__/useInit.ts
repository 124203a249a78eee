import { git as runGit } from '@promotions/testkit/git';
import { execFileSync } from 'node:child_process';
import {
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { CliOptions, runCli } from '../../__testUtils__/runCli';
// Loads the command before the first test's time limit starts.
import '../command';
import { Report } from '../report';
import { Files, IMAGE, textsOf, URL } from './repositories';

type Output = Report & {
  message?: string;
  commands?: string[];
  headings?: string[][];
};

/** The result of a run, and the paths that its production owns. */
export type Pipeline = Report & { owned: string[]; image: unknown };

/** Only the trial finds this doubt, and proposals are not tried. */
const TRIAL_WARNING = /loses the digest/;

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
    // Unlike `git`, this does not fork the test worker, which is slow.
    const call = { cwd: join(cwd, 'gitops') };
    await runGit(['init', '--quiet', '--initial-branch=main'], call);
    await runGit(['config', 'remote.origin.url', URL], call);
    await runGit(['add', '.'], call);
  }
  const read = async (file: string, folder = cwd) =>
    parse(await readFile(resolve(folder, file), 'utf8'));

  /**
   * Runs every printed command in a copy of the folder, recursively. Each must
   * ask a new question, or write a pipeline with no warning that its heading lacks.
   */
  async function follow(question: Output, asked: string[] = []) {
    const { commands = [], headings = [] } = question;
    const pipelines: Pipeline[] = [];
    expect(new Set(headings.map(([label]) => label)).size).toBe(
      commands.length,
    );
    for (const [index, command] of commands.entries()) {
      expect(asked).not.toContain(command);
      const copy = await mkdtemp(join(tmpdir(), 'init-'));
      try {
        await cp(cwd, copy, { recursive: true });
        const words = command
          .replace('<image>', IMAGE)
          .split(' ')
          .map(it => it.replace(/^'|'$/g, ''));
        const { code, stdout } = await run([...words.slice(1), '--force'], {
          cwd: copy,
        });
        const output: Output = JSON.parse(stdout);
        if (code !== 0) {
          expect(output.commands ?? output.message).toEqual(expect.any(Array));
          pipelines.push(...(await follow(output, [...asked, command])));
          continue;
        }
        for (const warning of output.warnings.filter(
          it => !TRIAL_WARNING.test(it),
        )) {
          expect(headings[index]).toContain(`Warning: ${warning}`);
        }
        pipelines.push(await readPipeline(output, copy));
      } finally {
        await rm(copy, { recursive: true });
      }
    }
    return pipelines;
  }

  async function readPipeline(
    report: Report,
    folder: string,
  ): Promise<Pipeline> {
    const { promotions } = await read(report.files.configuration, folder);
    const { spec } = await read(report.files.document, folder);
    const owned =
      promotions.environments?.find(
        ({ name }: { name: string }) => name === 'production',
      )?.owns.repositories[0].paths ?? [];
    return { ...report, owned, image: spec.image?.repository ?? spec.image };
  }

  /** Runs `init shop --json` on the files, and then the commands that it prints. */
  async function init(files: Files, ...options: string[]) {
    await commit(files);
    const { code, stdout } = await run([
      'init',
      'shop',
      'gitops',
      '--json',
      ...options,
    ]);
    const report: Output = JSON.parse(stdout);
    const written = (await readdir(cwd)).filter(name => name !== 'gitops');
    return {
      ...report,
      code,
      written,
      pipelines:
        code === 0 ? [await readPipeline(report, cwd)] : await follow(report),
      checks: report.stages?.map(
        ({ name, check }) => `${name} ${check.status}`,
      ),
      spec: code === 0 ? (await read('promotions.yaml')).spec : undefined,
    };
  }
  return { commit, git, init, read, run, folder: () => cwd };
}
