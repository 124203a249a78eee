import { concurrently } from 'concurrently';
import { Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { fromRoot } from './root.mjs';

/** The backend's logger prints colors even without a terminal. */
const withoutColors = new Writable({
  write: (text, _encoding, done) =>
    process.stdout.write(stripVTControlCharacters(String(text)), done),
});

/** Quotes the words for the shell. With `exec`, the shell cannot exit before its command. */
function toCommand(words) {
  return process.platform === 'win32'
    ? words.map(it => `"${it}"`).join(' ')
    : `exec ${words.map(it => `'${it.replaceAll("'", `'\\''`)}'`).join(' ')}`;
}

/**
 * Runs processes in parallel, and stops all of them on Ctrl-C or when one exits.
 *
 * @returns the exit code
 */
export function runProcesses(processes, environment) {
  const commands = processes.map(({ name, args, cwd = fromRoot(), env }) => ({
    name,
    command: toCommand([
      process.execPath,
      '--require',
      fromRoot('scripts/lib/endWithParent.cjs'),
      ...args,
    ]),
    cwd,
    env: { ...environment, ...env },
  }));
  // A second Ctrl-C ends this process at once, and with it the others.
  process.once('SIGINT', () => process.once('SIGINT', () => process.exit(1)));
  const { result } = concurrently(commands, {
    prefix: '{name} |',
    padPrefix: true,
    killOthersOn: ['failure', 'success'],
    killTimeout: 10_000,
    outputStream: process.stdout.isTTY ? process.stdout : withoutColors,
  });
  return result.then(
    () => 0,
    () => 1,
  );
}
