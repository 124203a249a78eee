import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { CliError } from '../exitCodes';
import { keyPath } from '../generate/keyPath';
import { groupBy, unique } from '../generate/lists';
import { Io, print } from '../io';
import { endsInProduction } from './branches';
import { IMAGE_PLACEHOLDER, lastSegment } from './imageValues';
import { nameIn } from './Manifests';
import { Artifact, Checkout, Place, Request, Stage } from './model';
import { nameOf } from './VersionField';

export const MAX_ANSWERS = 20;

/** The suffix of the path in `--stage`: a key, or an image name if that is unambiguous. */
export type Address = 'key' | 'image';

/** A doubt about the items, if there are any. If it is settled, a warning is enough. */
export function toDoubt(text: string, items: string[], isSettled: boolean) {
  const message = `${text}: ${unique(items).join(', ')}.`;
  return items.length > 0 ? [{ message, isSettled }] : [];
}

/** Whether the options say exactly what changes, which settles every doubt. */
export const isExact = ({ named, image }: Request) =>
  named.length > 0 && named.every(it => image ?? it.key);

export interface Answer {
  /** The stages, and the versions that the last one has. */
  label: string;
  options: { image?: string; stage: string[] };
  /** Each path with its present version, and what deploys it. */
  candidates: string[];
}

/** Thrown if the repository allows several pipelines. The likeliest answer is first. */
export class Question extends Error {
  readonly answers: Answer[];

  constructor(message: string, answers: Answer[]) {
    super(message);
    const groups = groupBy(answers, it => JSON.stringify(it.options));
    this.answers = groups.slice(0, MAX_ANSWERS).map(([first]) => first);
  }
}

const versionOf = ({ tags, tag, digest }: Place) =>
  tags?.join(' and ') || tag || digest || 'no version';

/** Returns the options that select these stages. Adds keys where paths are not enough. */
export function toAnswer(
  stages: Stage[],
  { artifact, component, checkout }: Request & { artifact: Artifact },
  address?: Address,
): Answer {
  const fields = stages.flatMap(it => it.fields);
  const hasKeys =
    address || fields.some(it => it.namedBy || it.chart || !it.repository);
  const relative = (path: string) =>
    posix.relative(checkout.folder, path) || '.';
  const addressOf = (place: Place) => {
    const { path, file, manifest, key, overlayImage, prefix, namedBy } = place;
    if (!hasKeys) {
      return relative(path);
    }
    if (!manifest || (address === 'image' && prefix && !namedBy)) {
      return `${relative(path)}:${overlayImage ?? nameOf(place)}`;
    }
    const name = checkout.manifests.inFile(file)[1] && nameIn(manifest.value);
    const document = name ? `#${name}` : '';
    return `${relative(file)}${document}:${keyPath(key, manifest.value)}`;
  };
  const stage = stages.flatMap(({ name, fields: own }) =>
    unique(own.map(it => `${name}=${addressOf(it)}`)),
  );
  const { chart, repository: image } = artifact;
  const isImplied = chart ?? (!hasKeys && lastSegment(image) === component);
  const order = stages.map(it => it.name).join(', ');
  const last = stages.at(-1)!.fields;
  const versions = unique(last.map(it => `${nameOf(it)} at ${versionOf(it)}`));
  return {
    label: `${order}: ${versions.join(', ')}`,
    options: isImplied ? { stage } : { image, stage },
    candidates: fields.map(describe),
  };
}

function describe(place: Place) {
  const { path, chart, repository, key, controllers } = place;
  const name = chart ?? repository ?? key.join('.');
  const objects = unique(controllers.map(it => `${it.kind} ${it.name}`));
  const deployer = objects.join(', ') || 'no known object';
  return `${path}: ${name} at ${versionOf(place)}, deployed by ${deployer}`;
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
  args: string[],
  options: T,
  { branch }: Checkout,
  io: Io,
): Promise<T> {
  if (answers.length === 0) {
    throw new CliError('usage', message);
  }
  const choices = answers.map(it => it.options);
  const candidates = unique(answers.flatMap(it => it.candidates));
  const text = `${message}\nCandidates:\n  ${candidates.join('\n  ')}\n`;
  const isComplete = choices[0].image !== IMAGE_PLACEHOLDER;
  if (isComplete && io.stdin.isTTY && io.stderr.isTTY && !options.json) {
    const lines = answers.map(
      (it, i) =>
        `\n  ${i + 1}. ${toWords(it.options).join(' ')}\n     ${it.label}`,
    );
    print(io.stderr, `${text}Options:${lines.join('')}`);
    io.stderr.write('Enter a number, or nothing to stop: ');
    const choice = choices[Number(await readLine(io)) - 1];
    if (choice && choice.image !== IMAGE_PLACEHOLDER) {
      return { ...options, ...choice };
    }
  }
  // In an app, the program is installed as a dependency.
  const isYarn = io.env.npm_config_user_agent?.startsWith('yarn');
  const program = `${isYarn ? 'yarn ' : ''}promotions init`;
  const commands = choices
    .map(choice => [...args, ...toWords({ ...options, ...choice })])
    .map(words => `${program} ${words.map(quote).join(' ')}`);
  const [last] = choices[0].stage.at(-1)!.split('=');
  const [which, lines] =
    commands.length > 1
      ? [
          'one of these',
          commands.flatMap((it, i) => [`# ${answers[i].label}`, it]),
        ]
      : ['this', commands];
  const task = isComplete ? 'checking it' : `replacing ${IMAGE_PLACEHOLDER}`;
  const note = endsInProduction(last, branch)
    ? '. The last stage is production'
    : '';
  throw new CliError(
    'usage',
    `${text}Run ${which}, after ${task}${note}:\n  ${lines.join('\n  ')}`,
    { commands, candidates },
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
