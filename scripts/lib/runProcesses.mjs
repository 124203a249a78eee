import { concurrently } from 'concurrently';
import { spawn } from 'node:child_process';
import { Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { fromRoot } from './root.mjs';

/** The backend's logger prints colors even without a terminal. */
const withoutColors = new Writable({
  write: (text, _encoding, done) =>
    process.stdout.write(stripVTControlCharacters(String(text)), done),
});

/**
 * Runs processes in parallel, and stops all of them on Ctrl-C or when one exits.
 *
 * @returns the exit code
 */
export function runProcesses(processes, environment) {
  const commands = processes.map(({ name, cwd = fromRoot(), env }) => ({
    name,
    command: name,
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
    // No shell, so that paths need no quotes, and signals reach Node.js.
    spawn: (name, options) =>
      spawn(
        process.execPath,
        [
          '--require',
          fromRoot('scripts/lib/endWithParent.cjs'),
          ...processes.find(it => it.name === name).args,
        ],
        options,
      ),
    kill: process.kill,
  });
  return result.then(
    () => 0,
    () => 1,
  );
}
