import type { CanaryAction } from '@promotions/backstage-plugin-promotions-common/internal';
import { Command } from 'commander';
import { Io } from '../io';

const VERSION = 'version, alias or id';

const NO_MARK = [
  '--no-mark',
  'only deploy an older version, without marking the newer one',
] as const;

const REASON = ['--reason <text>', 'reason for the timeline'] as const;

const SOURCE_HEAD = [
  '--source-head',
  'render the head of the source instead of the tested commit',
] as const;

/** Collects the values of an option that can be repeated. */
export const collect = (value: string, values: string[] = []) => [
  ...values,
  value,
];

/** Declares the commands that work with the pipelines of a server. */
export function declareServerCommands(program: Command, lazy: Lazy): Command[] {
  const declared: Command[] = [];
  const declare = (name: string, description: string) => {
    const command = program
      .command(name)
      .description(description)
      .argument(
        '<pipeline>',
        'name or reference of the entity, or pipeline id',
      );
    declared.push(command);
    return command;
  };

  const createVersion = declare(
    'create-version',
    'Create a version, and optionally release it.',
  )
    .option('--image <ref>', 'image as `[name=]repo:tag[@digest]`', collect)
    .option('--chart <ref>', 'Helm chart as `[name=]repo:version`', collect)
    .option('--artifact <ref>', 'other artifact as `name=version`', collect)
    .option('--commit <ref>', 'git commit as `[name=]repo@hash`', collect)
    .option('--commit-tag <tag>', 'tag of the commits')
    .option('--file <path>', 'JSON body of the API request, or - for stdin')
    .option('--from <version>', 'copy the other artifacts from this version')
    .option('--origin <name>', 'origin, if the pipeline has several')
    .option('--alias <name>', 'alias of the version')
    .option('--label <key=value>', 'label of the version', collect)
    .option('--built-at <time>', 'ISO 8601 time that orders the versions')
    .option(
      '--promote-to <stages>',
      'comma-separated stages to promote to and wait for',
    )
    .option(
      '--wait-for <stage>',
      'wait for a policy or user to release it there',
    )
    .action(lazy(() => import('./createVersion')));
  withReleaseOptions(createVersion);

  const promote = declare('promote', 'Promote a version to a stage.')
    .argument('<stage>', 'stage, or comma-separated stages with --wait')
    .argument('<version>', VERSION)
    .option('--with <version>', 'promote this version in the same set', collect)
    .option(
      '--force',
      "allow a current, older, rolled-back, removed or missing version, or one beside the stage's train",
    )
    .option(...NO_MARK)
    .option(...SOURCE_HEAD)
    .option('--plan <digest>', 'confirm the changed plan of a waiting request')
    .action(lazy(() => import('./promote')));
  withReleaseOptions(withWaitOptions(promote, 'an approval or time'));

  declare('status', 'Show the version and state of each stage.').action(
    lazy(() => import('./status')),
  );

  declare('why', 'Explain why a version is not in a stage, and what to do.')
    .argument('[stage]', 'defaults to the final stages')
    .argument('[version]', 'defaults to the version that the stage suggests')
    .action(lazy(() => import('./why')));

  declare('approve', 'Approve or reject a version for a stage.')
    .argument('<stage>', 'stage')
    .argument('<version>', VERSION)
    .option('--gate <id>', 'requirement or step, if several need approval')
    .option('--comment <text>', 'comment for the timeline')
    .option('--plan <digest>', 'fail if the plan differs from the reviewed one')
    .option('--reject', 'reject instead of approving')
    .action(lazy(() => import('./approve')));

  const rollback = declare('rollback', 'Return a stage to an earlier version.')
    .argument('<stage>', 'stage')
    .argument('[version]', 'defaults to the last good version')
    .option('--force', 'allow a version whose tag was deleted')
    .option(...NO_MARK)
    .option(...SOURCE_HEAD)
    .action(lazy(() => import('./rollback')));
  withReleaseOptions(
    withWaitOptions(rollback, 'an approval, time or an override'),
  );

  declare('withdraw', 'Withdraw a request that has not started.')
    .argument('<stage>', 'stage')
    .argument('[version]', 'required if the stage has several requests')
    .action(lazy(async () => (await import('./abort')).withdraw));

  const retry = declare('retry', "Retry a stage's failed or aborted promotion.")
    .argument('<stage>', 'stage')
    .option('--force', 'allow a rolled-back or removed version')
    .action(lazy(() => import('./retry')));
  withReleaseOptions(withWaitOptions(retry, 'an approval or time'));

  declare('abort', 'Abort the running promotion of a stage.')
    .argument('<stage>', 'stage')
    .argument('[version]', 'fail if another version is being promoted')
    .action(lazy(() => import('./abort')));

  declare(
    'skip-upstream',
    'Let a version enter a stage without passing the stages before it.',
  )
    .argument('<stage>', 'stage')
    .argument('<version>', VERSION)
    .option(...REASON)
    .action(lazy(() => import('./skipUpstream')));

  declare('retract', 'Retract a version that was created by mistake.')
    .argument('<version>', VERSION)
    .option(...REASON)
    .action(lazy(() => import('./retract')));

  declared.push(
    program
      .command('freeze')
      .description('Stop promotions to an environment, from now on.')
      .argument('<name>', 'name of the freeze')
      .requiredOption(
        '--environment <name>',
        'environment, or the name of stages that have none',
        collect,
      )
      .requiredOption('--reason <text>', 'reason that the stages show')
      .option('--pipeline <name>', 'freeze only this component', collect)
      .option('--for <duration>', 'end it after this time. Defaults to no end')
      .action(lazy(() => import('./freeze'))),
  );

  const declareCanary = (
    name: string,
    action: CanaryAction,
    description: string,
  ) =>
    declare(name, description)
      .argument('<stage>', 'stage')
      .argument('<version>', 'the version that it rolls out')
      .option('--rollout <name>', 'Rollout, if several are waiting')
      .option('--application <name>', 'its Argo CD Application')
      .option('--target <name>', 'its target')
      .action(
        lazy(async () => (await import('./canary')).canaryCommand(action)),
      );
  declareCanary(
    'continue',
    'continue',
    'Continue a paused Argo Rollout.',
  ).option(
    '--step <number>',
    'required for a canary: the step that it is paused at',
  );
  declareCanary('retry-rollout', 'retry', 'Retry an aborted Argo Rollout.');
  declareCanary(
    'finish-rollback',
    'finish',
    "Skip the remaining steps of a rollback's Argo Rollout.",
  );

  declare('logs', 'Print the log of a promotion and its tasks.')
    .argument('<stage>', 'stage')
    .argument('[version]', "defaults to the stage's latest promotion")
    .option('-f, --follow', 'continue until the release has ended')
    .action(lazy(() => import('./logs')));

  return declared;
}

function withWaitOptions(command: Command, needs: string): Command {
  return command
    .option(
      '--wait',
      'wait for requirements, deployment, verification and tasks',
    )
    .option('--request', `leave a request if it needs ${needs}`);
}

function withReleaseOptions(command: Command): Command {
  return command
    .option('--timeout <duration>', 'maximum time to wait', '1h')
    .option(...REASON);
}

/**
 * Creates an action that loads its module on first use. `args` has one item for
 * each positional argument, including each value of a variadic one.
 */
export type Lazy = <A extends string[], O>(
  load: () => Promise<CommandModule<A, O>>,
) => (this: Command) => Promise<void>;

/** The exports of a command's module. `run` returns the exit code. */
export interface CommandModule<A, O> {
  run(args: A, options: O, io: Io): Promise<number>;
}
