/*
 * A simulated git history: the first-parent commits of the branch that a stage
 * deploys. No repository exists.
 */
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { createHash } from 'node:crypto';
import { CommittedCause } from './causes';

export interface Commit {
  hash: string;
  subject: string;
  author: string;
  committedAt: string;
  paths: string[];
  /** ID of the promotion that wrote it, which may be another pipeline's. */
  writer?: string;
  /** The stage's version at this commit. */
  version: string;
  /** Hidden from the product, like the fields below. */
  changesResources: boolean;
  breaks?: CommittedCause | 'badCommit';
  /** Hash of the commit that it reverts. */
  reverts?: string;
}

/** A commit that keeps the version. Its file is relative to `directoryOf`. */
export type SettingsCommit = Pick<
  Commit,
  'subject' | 'author' | 'writer' | 'breaks' | 'reverts'
> & {
  /** Optional. Defaults to a file that the controller does not deploy. */
  file?: string;
};

export const VERSION_FILE = 'app.yaml';

/** Returns the directory that the stage's Application deploys. */
export const directoryOf = (stage: string) => `apps/${stage}`;

/** Returns the hash that the next commit will have. */
export function predictHash(stage: string, commits: Commit[]): string {
  return createHash('sha1').update(`${stage} ${commits.length}`).digest('hex');
}

/** Lists the commits after `after`, up to and including `to`, oldest first. */
export function listCommits(
  commits: Commit[],
  { after, to }: { after?: string; to: string },
): Commit[] {
  const end = (hash?: string) => commits.findIndex(it => it.hash === hash) + 1;
  return commits.slice(end(after), end(to));
}

/** Lists the commits that break something, and that no other one reverts. */
export function listCulprits(commits: Commit[]): Commit[] {
  return commits.filter(
    ({ breaks, hash }) => breaks && !commits.some(it => it.reverts === hash),
  );
}

/** Returns a reader that shows only what git would, and fails while git is down. */
export function createHistoryReader(
  commits: Commit[],
  isAvailable: boolean,
): HistoryReader {
  const respond = async <T>(result: T) => {
    if (!isAvailable) {
      throw new Error('git.example.com did not respond.');
    }
    return result;
  };
  const find = (hash: string) => commits.find(it => it.hash === hash);
  const isWithin = (path: string, parent: string) =>
    parent === '.' || `${path}/`.startsWith(`${parent}/`);
  const readVersionFiles = (hash: string, paths: string[]) => {
    const text = `tag: ${find(hash)?.version}\n`;
    const file = { hash: createHash('sha1').update(text).digest('hex'), text };
    const found = paths.filter(it => find(hash) && it.endsWith(VERSION_FILE));
    return new Map(found.map(path => [path, file]));
  };
  return {
    has: hash => respond(find(hash) !== undefined),
    contains: (to, ancestor) =>
      respond(listCommits(commits, { to }).some(it => it.hash === ancestor)),
    log: ({ paths: parents = ['.'], limit, ...range }) =>
      respond(
        listCommits(commits, range)
          .filter(({ paths }) =>
            paths.some(path => parents.some(it => isWithin(path, it))),
          )
          .slice(-limit)
          .map(({ hash, subject, author, committedAt, paths }) => ({
            commit: hash,
            subject,
            author,
            committedAt,
            paths,
          })),
      ),
    claimedWriters: hash => {
      const writer = find(hash)?.writer;
      return respond(writer ? [writer] : []);
    },
    read: (hashes, paths) =>
      respond(hashes.map(hash => readVersionFiles(hash, paths))),
    changedPaths: (after, to) =>
      respond([
        ...new Set(listCommits(commits, { after, to }).flatMap(it => it.paths)),
      ]),
    deepen: () => respond(undefined),
  };
}
