import {
  Board,
  BoardStage,
  Freight,
  freightVersion,
  PromotionsClient,
  parseDuration,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeExternal,
  didYouMean,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError, ExitCode } from '../exitCodes';
import { Io, print, printJson } from '../io';
import { Progress } from '../Progress';
import { connect, ServerOptions } from '../server/connect';

export interface CommonOptions extends ServerOptions {
  json?: boolean;
  timeout?: string;
}

/** One command's connection to one pipeline. */
export interface Session {
  io: Io;
  client: PromotionsClient;
  /** As the user named it. The server resolves the name. */
  pipeline: string;
  progress: Progress;
  /** End of `--timeout`, in milliseconds since the epoch. */
  deadline: number;
  /** Fields of the JSON output. They are printed after a failure too. */
  result: Record<string, unknown>;
}

/**
 * Runs a command, and prints its result.
 *
 * @param command - returns its message, or nothing if it prints its own output
 */
export async function runSession(
  pipeline: string,
  options: CommonOptions,
  io: Io,
  command: (session: Session) => Promise<string | undefined>,
): Promise<number> {
  const deadline =
    io.now() +
    (options.timeout === undefined
      ? Infinity
      : parseDurationOption('--timeout', options.timeout));
  const progress = new Progress(io);
  const client = connect(options, io, {
    deadline,
    onRetry: message => progress.waiting(message),
  });
  const result = {};
  const session = { io, client, pipeline, progress, deadline, result };
  const message = await command(session)
    .catch(error => {
      if (error instanceof CliError) {
        Object.assign(error.details, result);
      }
      throw error;
    })
    .finally(() => progress.clear());
  if (message && options.json) {
    printJson(io.stdout, { outcome: 'ok', message, ...result });
  } else if (message) {
    print(io.stdout, message);
  }
  return ExitCode.ok;
}

export function parseDurationOption(option: string, text: string): number {
  try {
    return parseDuration(text);
  } catch (error) {
    throw new CliError('usage', `${option}: ${(error as Error).message}`);
  }
}

export function findStage({ stages }: Board, name: string): BoardStage {
  const stage = stages.find(item => item.name === name);
  if (stage) {
    return stage;
  }
  const names = stages.map(item => item.name);
  const hint =
    names.length === 0
      ? ' No stage is visible. Check the pipeline document and the permission promotions.stage.read.'
      : didYouMean(name, names) || ` Stages: ${names.join(', ')}.`;
  throw new CliError('usage', `Unknown stage \`${name}\`.${hint}`);
}

/** Like {@link findStage}, but refuses a stage that another tool deploys. */
export function findPromotableStage(board: Board, name: string): BoardStage {
  const stage = findStage(board, name);
  if (stage.external) {
    throw new CliError(
      'refused',
      `${describeExternal(stage)} Change the version where that tool reads it.`,
    );
  }
  return stage;
}

/** The freight that the board lists or that its stages refer to. */
export function boardFreight({ freight, namedFreight = [] }: Board) {
  return [...freight, ...namedFreight];
}

/** Freight in JSON output. */
export function versionSummary(freight: Freight) {
  const { id, alias, origin } = freight;
  return { version: freightVersion(freight), alias, origin, id };
}

/**
 * Names a version in a suggested command. Uses the alias if other freight has the same
 * version number, which would be ambiguous.
 */
export function versionArgument(freight: Freight): string {
  return freight.qualifier ? freight.alias : freightVersion(freight);
}
