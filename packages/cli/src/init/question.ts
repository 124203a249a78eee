import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { CliError } from '../exitCodes';
import { namesProduction, rankOf, wordsOf } from '../generate/environmentNames';
import { keyPath } from '../generate/keyPath';
import { unique } from '../generate/lists';
import { Io, print } from '../io';
import { branchOf, endsInProduction } from './branches';
import { IMAGE_PLACEHOLDER, lastSegment } from './imageValues';
import { nameIn } from './Manifests';
import { Artifact, Checkout, Place, Request, Stage } from './model';
import { endsEarly } from './stages';
import { nameOf } from './VersionField';

export const MAX_ANSWERS = 20;

const DEFAULTS: Record<string, unknown> = { output: '.', production: true };

/** The suffix of the path in `--stage`: a key, or an image name if that is unambiguous. */
export type Address = 'key' | 'image';

/** A doubt about the items, if there are any. If it is settled, a warning is enough. */
export function toDoubt(text: string, items: string[], isSettled: boolean) {
  const message = `${text}: ${unique(items).join(', ')}.`;
  return items.length > 0 ? [{ message, isSettled }] : [];
}

/** Whether the options say exactly what changes, which turns every doubt into a warning. */
export const isExact = ({ named, image }: Request) =>
  named.length > 0 && named.every(it => image ?? it.key);

export interface Answer {
  /** The stages, and the versions that the last one has. */
  label: string;
  options: { image?: string; stage: string[]; production?: false };
  /** The doubts that the user accepts by choosing it. */
  warnings: string[];
  /** Each path with its present version, and what deploys it. */
  candidates: string[];
}

/** Thrown if the repository allows several pipelines. The likeliest answer is first. */
export class Question extends Error {
  readonly answers: Answer[];

  constructor(message: string, answers: Answer[]) {
    super(message);
    const groups = [
      ...Map.groupBy(answers, it => JSON.stringify(it.options)).values(),
    ];
    const distinct = groups.slice(0, MAX_ANSWERS).map(([first]) => first);
    this.answers = distinct.map(it => ({
      ...it,
      label: toLabel(it, distinct),
    }));
  }
}

/** Adds the stages that distinguish an answer from others with the same label. */
function toLabel({ label, options }: Answer, all: Answer[]) {
  const own = options.stage.filter(stage =>
    all.some(it => it.label === label && !it.options.stage.includes(stage)),
  );
  return own.length > 0 ? `${label}, with ${own.join(', ')}` : label;
}

const versionOf = ({ tags, tag, digest }: Place) =>
  tags?.join(' and ') || tag || digest || 'no version';

/** Returns the options that select these stages. Adds keys where paths are not enough. */
export function toAnswer(
  stages: Stage[],
  { artifact, component, checkout, named }: Request & { artifact: Artifact },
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
  // Otherwise the last `--stage` would become production.
  const lacksProduction =
    named.length === 0 &&
    endsEarly(stages) &&
    endsInProduction(stages.at(-1)!.name, branchOf(stages.at(-1)!, checkout));
  return {
    label: `${order}: ${versions.join(', ')}`,
    options: {
      ...(!isImplied && { image }),
      stage,
      ...(lacksProduction && { production: false }),
    },
    warnings: [],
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
    if (DEFAULTS[key] === value) {
      return [];
    }
    return typeof value === 'boolean'
      ? `--${value ? '' : 'no-'}${flag}`
      : [value].flat().flatMap(it => [`--${flag}`, it]);
  });
}

function quote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word)
    ? word
    : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** Returns the lines above an answer, including the guesses that its order makes. */
function toHeading(
  answer: Answer,
  production: boolean | undefined,
  branch: string,
) {
  const { label, options } = answer;
  const names = unique(options.stage.map(it => it.split('=')[0]));
  // Stages that are given with `--stage` run in sequence, even if they have the same
  // rank. Only detected stages become parallel.
  const peers = [
    ...Map.groupBy(
      names.filter(it => rankOf(wordsOf(it)) >= 0),
      it => `${rankOf(wordsOf(it))}`,
    ).values(),
  ].filter(group => group.length > 1);
  const last = names.pop();
  const isImplicit =
    last &&
    (options.production ?? production) !== false &&
    endsInProduction(last, branch) &&
    !namesProduction(wordsOf(last));
  const unknown = names.filter(it => rankOf(wordsOf(it)) < 0).join(', ');
  const warnings = [
    ...answer.warnings,
    unknown &&
      `These stages are ordered by a guess, and are not production: ${unknown}.`,
    ...peers.map(
      group =>
        `These stages follow each other, instead of being parallel: ${group.join(
          ', ',
        )}.`,
    ),
    isImplicit && `${last} is last, so it becomes production.`,
  ];
  return [label, ...warnings.filter(Boolean).map(it => `Warning: ${it}`)];
}

/**
 * Prompts for an answer in a terminal, and returns the options with it.
 *
 * @throws CliError with one command for each answer, if there is no reply
 */
export async function prompt<
  T extends { json?: boolean; production?: boolean },
>(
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
  const text = `${message}\nCandidates:\n  ${candidates.join(
    '\n  ',
  )}\nTo include another path, add --stage <name>=<path> at its place in the order.\n`;
  const headings = answers.map(it => toHeading(it, options.production, branch));
  const isComplete = choices[0].image !== IMAGE_PLACEHOLDER;
  if (isComplete && io.stdin.isTTY && io.stderr.isTTY && !options.json) {
    const lines = answers.map(
      (it, i) =>
        `\n  ${i + 1}. ${toWords(it.options).join(' ')}\n     ${headings[
          i
        ].join('\n     ')}`,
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
  const lines = commands.flatMap((command, i) => [
    ...headings[i].map(it => `# ${it}`),
    command,
  ]);
  const which = commands.length > 1 ? 'one of these' : 'this';
  const task = isComplete ? 'checking it' : `replacing ${IMAGE_PLACEHOLDER}`;
  const note = headings.some(it => it.length > 1)
    ? '. Running a command accepts its warnings'
    : '';
  throw new CliError(
    'usage',
    `${text}Run ${which}, after ${task}${note}:\n  ${lines.join('\n  ')}`,
    { commands, headings, candidates },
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
