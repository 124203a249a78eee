import type { Command } from 'commander';
import { cliProgram, withSubcommands } from '../lib/cli';
import { code, paragraphs, sentence, table } from './markdown';
import { ReferencePage } from './regions';

/** The page describes these once, for all commands. */
const COMMON_OPTIONS = ['--url', '--token', '--json'];
const COMMON_ARGUMENT = 'pipeline';

/** Generates the arguments and options of each command. */
export function cliPage(): ReferencePage {
  const commands = withSubcommands(cliProgram()).slice(1);
  return {
    file: 'cli.md',
    title: 'Command line',
    regions: { commands: paragraphs(...commands.map(section)) },
  };
}

function section(command: Command): string {
  const help = command.createHelp();
  const rows = [
    ...command.registeredArguments
      .filter(argument => argument.name() !== COMMON_ARGUMENT)
      .map(argument => [argument.name(), help.argumentDescription(argument)]),
    ...command.options
      .filter(({ long = '' }) => !COMMON_OPTIONS.includes(long))
      .map(option => [option.flags, help.optionDescription(option)]),
  ].map(([name, text]) => [
    code(name),
    sentence(
      text.replace(
        /^[a-z]+(?=[ ,]|$)/,
        word => word[0].toUpperCase() + word.slice(1),
      ),
    ),
  ]);
  return paragraphs(
    `### ${[command.parent?.parent && command.parent.name(), command.name()].filter(Boolean).join(' ')}`,
    code(help.commandUsage(command)),
    sentence(command.description()),
    rows.length > 0 ? table(['Argument or option', 'Description'], rows) : '',
  );
}
