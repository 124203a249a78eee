import type { Command } from 'commander';
import path from 'node:path';
import { Block, ROOT } from './pages';

/**
 * A call of the command line, and its arguments up to a pipe or redirection.
 * Another program can provide its input. `npx` must name a registry, because
 * the package's name in the public one is not ours.
 */
const CALL =
  /^(?:[^|]+\|\s*)?(?:(?:yarn )?promotions|yarn cli|npx (?:--yes )?--registry=\S+ @promotions\/cli\S*) ([^|>]+)/;

/** Returns the command line's program, with actions that do nothing. */
export function cliProgram(): Command {
  // The package exports no modules.
  const { createProgram } = require(
    path.join(ROOT, 'packages/cli/src/program'),
  );
  const program: Command = createProgram(() => () => {});
  for (const command of withSubcommands(program)) {
    command.exitOverride().configureOutput({ writeErr: () => {} });
  }
  return program;
}

export function withSubcommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap(withSubcommands)];
}

/** Whether the block only sets variables and calls the command line. */
export function isCliCommands({ text }: Block): boolean {
  const lines = linesOf(text).filter(line => !line.startsWith('export '));
  return lines.length > 0 && lines.every(line => CALL.test(line));
}

/** @throws Error unless the script calls the command line, with valid arguments */
export function checkCliCommands(script: string): void {
  const calls = linesOf(script).flatMap(line => CALL.exec(line)?.[1] ?? []);
  if (calls.length === 0) {
    throw new Error(`No call of the command line in: ${script}`);
  }
  for (const call of calls) {
    const words = call.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
    cliProgram().parse(words, { from: 'user' });
  }
}

/** The shell commands of a GitHub Actions or GitLab CI file. Empty for other YAML. */
export function ciScripts(value: unknown): string[] {
  return Object.entries(
    value && typeof value === 'object' ? value : {},
  ).flatMap(([key, item]) => {
    if (key === 'with') {
      return [];
    }
    return key === 'run' || key === 'script'
      ? [item].flat().map(String)
      : ciScripts(item);
  });
}

function linesOf(script: string): string[] {
  return script
    .replace(/\\\n\s*/g, ' ')
    .replace(/\|\n\s*/g, '| ')
    .split('\n')
    .map(line => line.replace(/(^|\s)#.*/, '').trim())
    .filter(Boolean);
}
