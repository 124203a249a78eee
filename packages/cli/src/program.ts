import { Command, CommanderError } from 'commander';
import {
  CommandModule,
  Lazy,
  collect,
  declareServerCommands,
} from './commands/declare';
import { CliError, ExitCode } from './exitCodes';
import { Io, print, printJson, sanitize } from './io';
import { withServerOptions } from './server/options';
import { VERSION_TEXT } from './version';
import { declareTrainCommands } from './train/declare';

/** Declares the commands. Import nothing heavy here: every start loads it. */
export function createProgram(lazy: Lazy, program = new Command()): Command {
  program
    .name('promotions')
    .description('Validate and import pipelines, and release from CI.')
    .enablePositionalOptions()
    .version(VERSION_TEXT);

  for (const command of [
    ...declareServerCommands(program, lazy),
    ...declareTrainCommands(program, lazy),
  ]) {
    withServerOptions(command).option('--json', 'print JSON');
  }

  withServerOptions(
    program
      .command('catch-up')
      .description(
        'Record what was deployed since the backup of a restored database.',
      )
      .option('--apply <plan>', 'apply the plan that was printed with this id')
      .option('--json', 'print JSON'),
  ).action(lazy(() => import('./commands/catchUp')));

  program
    .command('init')
    .description(
      'Write a first pipeline for the environments of a GitOps repository.',
    )
    .argument('<component>', 'name of the component, or its image')
    .argument(
      '[folder]',
      'checkout, or a folder in it. Defaults to the current one',
    )
    .option('--image <repository>', "the component's image")
    .option(
      '--stage <name=path>',
      'stage and its overlay or file, in order. Append :key to name the value',
      collect,
    )
    .option('--no-production', 'do not treat the last --stage as production')
    .option('--repository <url>', 'HTTPS URL. Defaults to the remote origin')
    .option(
      '--cluster <name>',
      'sync and watch Argo CD or Flux in this cluster',
    )
    .option('--no-cluster', 'do not suggest --cluster')
    .option('--approvers <group>', 'group that approves production')
    .option('--pull-request', 'change production through a pull request')
    .option('--catalog <file>', 'catalog file of the component')
    .option('--location <url>', 'repository that has the catalog file')
    .option('--merge-into <file>', 'add the configuration to this app-config')
    .option('-o, --output <folder>', 'folder for new files', '.')
    .option('--force', 'overwrite existing files')
    .option('--json', 'print JSON')
    .action(lazy(() => import('./init/command')));

  program
    .command('import')
    .description(
      'Translate Kargo, Weave GitOps or Keptn resources into pipelines.',
    )
    .argument('<paths...>', 'files or folders, or - for standard input')
    .option('-o, --output <folder>', 'folder for the result', '.')
    .option(
      '--entity <ref>',
      'catalog entity that gets the grants and policies',
    )
    .option('--location <url>', "repository that has the entity's catalog file")
    .option(
      '--merge-into <file>',
      'add the configuration to an existing app-config file',
    )
    .option('--force', 'overwrite existing files')
    .option('--json', 'print JSON')
    .action(lazy(() => import('./import/command')));

  withServerOptions(
    program
      .command('validate')
      .description('Check pipeline documents, templates and configuration')
      .argument('[file...]', 'YAML files, or - for standard input')
      .option(
        '--config <file...>',
        'configuration files that are not named app-config*.yaml',
      )
      .option(
        '--entity <ref>',
        "validate on the server, with this entity's grants",
      )
      .option(
        '--environment <name...>',
        'environments that are managed through the API',
      )
      .option('--strict', 'fail on warnings too')
      .option('--json', 'print JSON'),
  ).action(lazy(() => import('./validate/command')));

  program
    .command('install')
    .description('Install Promotions into the Backstage app in this folder.')
    .argument(
      '[folder]',
      "folder with the packed files (default: the app's copy)",
    )
    .option('--modules <names>', 'comma-separated modules to add, besides git')
    .option('--admins <refs>', 'groups that administer Promotions')
    .option('--release-managers <refs>', 'groups that can promote everywhere')
    .option(
      '--auditors <refs>',
      'groups that can read the change log; at first, the admins',
    )
    .option('--no-policy', 'keep the allow-all permission policy')
    .option('--no-vendor', 'let Yarn get the packages from a registry or git')
    .option('--skip-install', 'do not run Yarn')
    .option('--dry-run', 'only show the changes')
    .action(lazy(() => import('./install/command')));

  program
    .command('schema')
    .description('Print the JSON Schema with the built-in steps and sources')
    .action(lazy(() => import('./validate/schemaCommand')));

  return program;
}

/** Runs one command, and returns its exit code. */
export async function runProgram(argv: string[], io: Io): Promise<number> {
  let exitCode: number = ExitCode.ok;
  const lazy: Lazy = <A extends string[], O>(
    load: () => Promise<CommandModule<A, O>>,
  ) =>
    async function action() {
      // An unset shell variable yields an empty argument. It must not count as omitted,
      // or `rollback` would choose the version itself.
      if (this.args.includes('')) {
        throw new CliError(
          'usage',
          'An argument is empty. Check its variable.',
        );
      }
      const { run } = await load();
      exitCode = await run(this.args as A, this.opts() as O, io);
    };
  const program = new Command().exitOverride().configureOutput({
    writeOut: text => io.stdout.write(sanitize(text)),
    writeErr: text => io.stderr.write(sanitize(text)),
    outputError: () => {},
  });

  try {
    await createProgram(lazy, program).parseAsync(argv, { from: 'user' });
    return exitCode;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) {
      return ExitCode.ok;
    }
    const { outcome, message, details } = toCliError(error);
    print(io.stderr, message);
    if (argv.includes('--json')) {
      printJson(io.stdout, { outcome, message, ...details }, 0);
    }
    return ExitCode[outcome];
  }
}

function toCliError(error: unknown): CliError {
  if (error instanceof CliError) {
    return error;
  }
  if (error instanceof CommanderError) {
    return new CliError(
      'usage',
      error.code === 'commander.help'
        ? 'Specify a command.'
        : error.message
            // The value of a mistyped `--token=…` is a secret.
            .replace(/(unknown option '[^=]+)=.*'/s, "$1'")
            .replace(/^error: (.)/, (_, first) => first.toUpperCase()),
    );
  }
  const cause = error instanceof Error ? error.stack : String(error);
  return new CliError('internal', `Unexpected error: ${cause}`);
}
