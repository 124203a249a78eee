import { toHttpUrl } from '@promotions/backstage-plugin-promotions-common/engine';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { CliError } from '../exitCodes';
import { readInputs } from '../generate/readInputs';
import { Io } from '../io';
import { joinPath, Manifests } from './Manifests';

export interface Checkout {
  root: string;
  /** The folder that the user named, relative to the root. */
  folder: string;
  /** The HTTP or HTTPS URL of the repository. */
  url: string;
  /** The remote's default branch, or else the current one. */
  branch: string;
  manifests: Manifests;
}

/** Runs git in a folder. The result is undefined if git fails. */
export function gitIn(cwd: string) {
  return (...args: string[]) =>
    promisify(execFile)('git', args, { cwd, maxBuffer: Infinity }).then(
      ({ stdout }) => stdout.replace(/\n$/, ''),
      () => undefined,
    );
}

/** Reads the whole git repository that contains a folder. */
export async function readCheckout(
  folder: string,
  url: string | undefined,
  io: Io,
): Promise<Checkout> {
  const cwd = resolve(io.cwd, folder);
  const git = gitIn(cwd);
  const root = await git('rev-parse', '--show-toplevel');
  if (!root) {
    throw new CliError(
      'usage',
      `${cwd} is not a git checkout, or git is not installed. Name the folder of the GitOps repository.`,
    );
  }
  const remote = url ?? (await git('remote', 'get-url', 'origin'));
  const httpUrl = remote && toHttpUrl(remote);
  if (!httpUrl) {
    throw new CliError(
      'usage',
      'The checkout has no remote `origin` on a server. Set --repository to its HTTPS URL.',
    );
  }
  const head = await git('symbolic-ref', '--short', 'refs/remotes/origin/HEAD');
  const listing = await git('-C', root, 'ls-files', '-z', '*.yaml', '*.yml');
  const files = (listing ?? '')
    .split('\0')
    .filter(file => file && existsSync(resolve(root, file)))
    // The manifests that install Flux.
    .filter(file => !file.endsWith('gotk-components.yaml'));
  return {
    root,
    folder: joinPath((await git('rev-parse', '--show-prefix')) ?? ''),
    url: httpUrl,
    branch:
      head?.replace('origin/', '') ||
      (await git('branch', '--show-current')) ||
      'main',
    manifests: new Manifests(await readInputs(files, { ...io, cwd: root })),
  };
}
