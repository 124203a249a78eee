import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { CliError } from '../exitCodes';
import { groupBy } from '../generate/lists';
import { Io, print } from '../io';
import { endsInProduction } from './branches';
import { NamedStage } from './candidates';

/** The options that settle a question. */
export interface Answer {
  image?: string;
  stages?: NamedStage[];
}

/** Thrown if the repository allows several pipelines. The likeliest answer is first. */
export class Question extends Error {
  readonly answers: Answer[];

  constructor(message: string, answers: Answer[]) {
    super(message);
    this.answers = groupBy(answers, it => JSON.stringify(it)).map(([it]) => it);
  }
}

/** Stands for an image that only the user knows. */
export const IMAGE_PLACEHOLDER = '<image>';

const MAX_ANSWERS = 20;

/** Converts an answer to command options. Their paths are relative to `folder`. */
export function optionsOf({ image, stages }: Answer, folder: string) {
  const stage = stages?.map(
    ({ name, path }) => `${name}=${posix.relative(folder, path) || '.'}`,
  );
  return { ...(image && { image }), ...(stage && { stage }) };
}

function toWords(options: object): string[] {
  return Object.entries(options).flatMap(([key, value]) => {
    const flag = key.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`);
    if (typeof value === 'boolean') {
      return `--${value ? '' : 'no-'}${flag}`;
    }
    const isDefault = key === 'output' && value === '.';
    return isDefault ? [] : [value].flat().flatMap(it => [`--${flag}`, it]);
  });
}

function quote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word)
    ? word
    : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Prompts for an answer in a terminal, and returns the options with it.
 *
 * @throws CliError with one command for each answer, if there is no reply
 */
export async function prompt<T extends { json?: boolean }>(
  { message, answers }: Question,
  {
    args,
    options,
    folder,
    branch,
  }: { args: string[]; options: T; folder: string; branch: string },
  io: Io,
): Promise<T> {
  const choices = answers
    .slice(0, MAX_ANSWERS)
    .map(it => optionsOf(it, folder));
  const isComplete = choices[0].image !== IMAGE_PLACEHOLDER;
  if (isComplete && io.stdin.isTTY && io.stderr.isTTY && !options.json) {
    const lines = choices.map(
      (choice, index) => `\n  ${index + 1}. ${toWords(choice).join(' ')}`,
    );
    print(io.stderr, `${message}${lines.join('')}`);
    io.stderr.write('Enter a number, or nothing to stop: ');
    const choice = choices[Number(await readLine(io)) - 1];
    if (choice) {
      return { ...options, ...choice };
    }
  }
  // In an app, the program is installed as a dependency.
  const yarn = io.env.npm_config_user_agent?.startsWith('yarn') ? ['yarn'] : [];
  const commands = choices.map(choice =>
    [
      ...yarn,
      'promotions',
      'init',
      ...args,
      ...toWords({ ...options, ...choice }),
    ]
      .map(quote)
      .join(' '),
  );
  const last = answers[0].stages?.at(-1);
  const action = `Run ${commands.length > 1 ? 'one of these' : 'this'}, after ${
    isComplete ? 'checking it' : `replacing ${IMAGE_PLACEHOLDER}`
  }${
    last && endsInProduction(last.name, branch)
      ? '. The last stage is production'
      : ''
  }`;
  throw new CliError(
    'usage',
    `${message} ${action}:\n  ${commands.join('\n  ')}`,
    { commands },
  );
}

function readLine({ stdin, signal }: Io): Promise<string> {
  const lines = createInterface({ input: stdin as Readable, signal });
  return new Promise<string>((resolve, reject) => {
    lines
      .once('line', resolve)
      .once('close', () =>
        signal.aborted
          ? reject(new CliError('interrupted', 'Interrupted.'))
          : resolve(''),
      );
  }).finally(() => lines.close());
}
