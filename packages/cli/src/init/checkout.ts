import { toHttpUrl } from '@promotions/backstage-plugin-promotions-common/internal';
import { execFile } from 'node:child_process';
import { realpathSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { promisify } from 'node:util';
import { CliError } from '../exitCodes';
import { readInputs } from '../generate/readInputs';
import { Io } from '../io';
import { findControllers, findPreviews } from './controllers';
import { joinPath, Manifests } from './Manifests';
import { Checkout } from './model';
import { findOverlays } from './overlays';

const YAML_FILE = /\.(ya?ml(\.gotmpl)?|tmpl)$/;

/** Runs git in a folder. The result is undefined if git fails. */
export function gitIn(cwd: string) {
  return (...args: string[]) =>
    promisify(execFile)('git', args, { cwd, maxBuffer: Infinity }).then(
      ({ stdout }) => stdout.replace(/\n$/, ''),
      () => undefined,
    );
}

/**
 * Reads the whole git repository that contains a folder.
 *
 * @param names - of files to read, whatever their extension
 */
export async function readCheckout(
  folder: string,
  url: string | undefined,
  names: string[],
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
  const listing = await git('-C', root, 'ls-files', '-z');
  const tracked = (listing ?? '').split('\0');
  const paths = new Set(tracked.map(file => resolve(root, file)));
  const files = tracked.filter(
    file =>
      statSync(resolve(root, file), { throwIfNoEntry: false })?.isFile() &&
      paths.has(realpathSync.native(resolve(root, file))),
  );
  const yaml = files
    .filter(file => YAML_FILE.test(file) || names.includes(basename(file)))
    // The manifests that install Flux.
    .filter(file => !file.endsWith('gotk-components.yaml'));
  const manifests = new Manifests(await readInputs(yaml, { ...io, cwd: root }));
  const refs = await git('for-each-ref', '--format=%(refname)');
  return {
    root,
    folder: joinPath((await git('rev-parse', '--show-prefix')) ?? ''),
    url: httpUrl,
    branch:
      head?.replace('origin/', '') ||
      (await git('branch', '--show-current')) ||
      'main',
    files,
    manifests,
    controllers: findControllers(manifests, httpUrl).map(it => ({
      ...it,
      revision: it.revision && qualifyTag(it.revision, refs?.split('\n') ?? []),
    })),
    previews: findPreviews(manifests, httpUrl),
    overlays: findOverlays(manifests),
  };
}

/**
 * Adds `refs/tags/` to a revision that is a tag, because Argo CD writes tags and
 * branches alike. A shallow clone lacks the tags, so a name that ends in a version such
 * as 1.2.3 also counts as one.
 */
function qualifyTag(revision: string, refs: string[]): string {
  const has = (kind: string) => refs.includes(`refs/${kind}/${revision}`);
  const isTag = has('tags') || /^(?!refs\/).*\d+\.\d+\.\d+$/.test(revision);
  return isTag && !has('heads') && !has('remotes/origin')
    ? `refs/tags/${revision}`
    : revision;
}
