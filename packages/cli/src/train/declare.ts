import { Command } from 'commander';
import { collect, Lazy } from '../commands/declare';

type Name = keyof typeof import('./commands');

const SET = [
  '--set <component=version>',
  'release this version',
  collect,
] as const;
const WITHOUT = [
  '--without <component>',
  'leave this member out',
  collect,
] as const;
const REASON = ['--reason <text>', 'reason for the timelines'] as const;

/** Declares `train` and its subcommands, and returns those. */
export function declareTrainCommands(program: Command, lazy: Lazy): Command[] {
  const train = program
    .command('train')
    .description('Release several components together, in order.');
  const load = (name: Name) =>
    lazy(async () => ({ run: (await import('./commands'))[name] }));
  const declare = (name: Name, description: string) =>
    train
      .command(name === 'proceed' ? 'continue' : name)
      .description(description)
      .option('--wait', 'wait until the train has ended or stopped')
      .option('--timeout <duration>', 'maximum time to wait', '1h')
      .action(load(name));
  return [
    declare(
      'create',
      'Request a train with the versions that the upstream stages run.',
    )
      .requiredOption(
        '--to <environment>',
        'environment, or the name of stages that have none',
      )
      .option('--system <name>', "select a System's components")
      .option('--pipeline <name>', 'select this component instead', collect)
      .option(
        '--after <train>',
        'take the versions of a released train instead',
      )
      .option(...SET)
      .option(...WITHOUT)
      .option(
        '--wave <component=number>',
        'move this member to a wave',
        collect,
      )
      .option('--title <text>', 'title of the train')
      .option(...REASON)
      .option('--dry-run', 'only print the plan'),
    declare('status', 'Show the members of a train, and what it waits for.')
      .argument('[train]', 'id. Defaults to the newest train')
      .option('--system <name>', 'take the newest train of this System'),
    declare('approve', 'Approve the members that wait for you.')
      .argument('<train>', 'id')
      .option('--comment <text>', 'comment for the timelines')
      .option(
        '--plan <digest>',
        'fail if the plan differs from the one that status printed',
      )
      .option('--reject', 'reject instead of approving'),
    declare('proceed', 'Retry the members that have failed, or change them.')
      .argument('<train>', 'id')
      .option(...SET)
      .option(...WITHOUT)
      .option(
        '--go-on <component>',
        'start later waves without evidence for this member',
        collect,
      ),
    declare('rollback', 'Undo what a train has changed, in reverse order.')
      .argument('<train>', 'id')
      .option(...WITHOUT)
      .option(
        '--mark <component>',
        'mark this version as bad, instead of those that failed',
        collect,
      )
      .option('--no-mark', 'mark no version')
      .option(...REASON)
      .option('--dry-run', 'only print the plan'),
    train
      .command('withdraw')
      .description('Close a train. Members that have started finish.')
      .argument('<train>', 'id')
      .action(load('withdraw')),
  ];
}
