import { FoundRevision } from '@promotions/backstage-plugin-promotions-node';
import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/internal';
import { GitCall, gitOutput } from '../git/Git';

/** A merge of more commits than this was not made for a promotion. */
const MAX_MERGED_COMMITS = 300;

/** The trailer of `git-commit`, indented if Git quotes the message. */
const TRAILER = /^\s*Promotion-Step: ([\w-]+)\//m;
/** The marker in the body of a pull request, which a forge may copy. */
const BODY_MARKER = /^<!-- Promotion-Step: ([\w-]+)\//m;

/** Reads what the messages of commits say about who wrote them. */
export async function readWriters(
  commits: string[],
  call: GitCall,
): Promise<Array<Omit<FoundRevision, 'repository'>>> {
  const found = [];
  for (const { commit, parents, message } of await readMessages(
    ['--no-walk=unsorted', ...commits],
    call,
  )) {
    const writers =
      writersIn(message) ??
      (parents.length > 1 ? await mergedWriters(parents, call) : undefined);
    const changeRequest = changeRequestIn(message, undefined);
    found.push({ commit, writers, changeRequest });
  }
  return found;
}

/**
 * Returns the promotions or tasks that a message names. Undefined if a person
 * wrote any part of the commit.
 */
export function writersIn(message: string): string[] | undefined {
  const opener = findOpener(message);
  return opener
    ? [opener]
    : ofAll(squashedMessages(message).map(part => trailerIn(part)));
}

/** Returns the promotion or task that the body of a pull request names. */
export function findOpener(body: string): string | undefined {
  return BODY_MARKER.exec(body)?.[1];
}

function trailerIn(message: string): string[] | undefined {
  return TRAILER.exec(message)?.slice(1);
}

/** Splits the message of a squash into those of its commits. */
function squashedMessages(message: string): string[] {
  let parts: string[] = [];
  if (message.startsWith('Squashed commit of the following:')) {
    parts = message.split(/^commit [0-9a-f]{40,64}$/m).slice(1);
  } else if (changeRequestIn(message, undefined)) {
    parts = message.split(/^\* /m).slice(1);
  }
  return parts.length > 0 ? parts : [message];
}

async function mergedWriters([first, ...merged]: string[], call: GitCall) {
  const commits = await readMessages(
    [
      '--no-merges',
      `--max-count=${MAX_MERGED_COMMITS}`,
      ...merged,
      `^${first}`,
    ],
    call,
  );
  return commits.length < MAX_MERGED_COMMITS
    ? ofAll(commits.map(({ message }) => writersIn(message)))
    : undefined;
}

function ofAll(writers: Array<string[] | undefined>): string[] | undefined {
  return writers.length > 0 && writers.every(Boolean)
    ? [...new Set(writers.flatMap(ids => ids ?? []))]
    : undefined;
}

async function readMessages(revisions: string[], call: GitCall) {
  const output = await gitOutput(
    ['log', '-z', '--format=%H %P%n%B', ...revisions, '--'],
    call,
  );
  return output
    .split('\0')
    .filter(Boolean)
    .map(record => {
      const [hashes] = record.split('\n', 1);
      const [commit, ...parents] = hashes.trim().split(' ');
      return { commit, parents, message: record.slice(hashes.length + 1) };
    });
}
