import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';

const NETWORK_ERROR = new RegExp(
  [
    'ERR_SOCKET_CLOSED_BEFORE_CONNECTION',
    'handler was attached after the promise settled\\.$',
    '\\b(ECONNREFUSED|ECONNRESET|ETIMEDOUT|EAI_AGAIN)\\b',
    'socket hang up',
    'Timeout awaiting',
    'Response Code\\W+(429|50[0234])\\b',
  ].join('|'),
  'i',
);

/**
 * When Yarn crashes, Node.js prints a huge line of its bundle, which buries the
 * cause.
 */
const MAX_LINE_LENGTH = 10_000;

/**
 * Runs a command that downloads packages, and retries on network errors: Yarn
 * gives up when one of its thousands of connections fails
 * (https://github.com/yarnpkg/berry/issues/7245). Packages that it already
 * fetched stay cached.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions & { print: (line: string)
 * => void, pauses?: number[] }} options - `pauses` are the delays between
 * attempts in seconds
 * @returns {Promise<boolean>} whether the command succeeded
 */
export async function runDownloading(
  command,
  args,
  { print, pauses = [2, 10, 30, 60], ...options },
) {
  const child = spawn(command, args, {
    ...options,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let hadNetworkError = false;
  const read = line => {
    if (line.length <= MAX_LINE_LENGTH) {
      hadNetworkError ||= NETWORK_ERROR.test(stripVTControlCharacters(line));
      print(line);
    }
  };
  createInterface({ input: child.stdout }).on('line', read);
  createInterface({ input: child.stderr }).on('line', read);
  const [code] = await once(child, 'close');
  if (code === 0 || !hadNetworkError) {
    return code === 0;
  }
  const [pause, ...later] = pauses;
  if (pause === undefined) {
    print('The registry is unreachable. Check your network and proxy.');
    return false;
  }
  print(`The registry did not respond. Retrying in ${pause} s ...`);
  await sleep(pause * 1000);
  return runDownloading(command, args, { ...options, print, pauses: later });
}
