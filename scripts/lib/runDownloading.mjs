import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';

const NETWORK_TROUBLE = new RegExp(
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

/** When Yarn crashes, Node.js prints a line of its bundle, which buries the cause. */
const LONGEST_LINE = 10_000;

/**
 * Runs a command that downloads packages, and again if the network made it fail:
 * Yarn gives up when one of its thousands of connections is not established
 * (https://github.com/yarnpkg/berry/issues/7245). What it has fetched is kept.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions & {
 *   print: (line: string) => void,
 *   pauses?: number[],
 * }} options - `pauses` are the seconds between the attempts
 * @returns {Promise<boolean>} whether it succeeded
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
  let hadTrouble = false;
  const read = line => {
    if (line.length <= LONGEST_LINE) {
      hadTrouble ||= NETWORK_TROUBLE.test(stripVTControlCharacters(line));
      print(line);
    }
  };
  createInterface({ input: child.stdout }).on('line', read);
  createInterface({ input: child.stderr }).on('line', read);
  const [code] = await once(child, 'close');
  if (code === 0 || !hadTrouble) {
    return code === 0;
  }
  const [pause, ...later] = pauses;
  if (pause === undefined) {
    print('The registry does not answer. Check your network and proxy.');
    return false;
  }
  print(`The registry did not answer. Trying again in ${pause} s ...`);
  await sleep(pause * 1000);
  return runDownloading(command, args, { ...options, print, pauses: later });
}
