import {
  StepContext,
  StepOwner,
} from '@promotions/backstage-plugin-promotions-node';
import { GitCall, gitOutput } from './Git';

/**
 * Trailers that identify the promotion or task, and the step, that created a
 * commit.
 */
const OWNER = { promotion: 'Promotion', task: 'Promotion-Task' } as const;
const STEP = 'Promotion-Step';
const FREIGHT = 'Promotion-Freight';
/**
 * Trailers that name the pipeline: `RENDERER` in a commit that follows `git-clear`, and
 * `WRITER` in any other.
 */
const RENDERER = 'Promotion-Rendered-By';
const WRITER = 'Promotion-Written-By';

/** Keeps a squash's message within the 4,000 characters of Azure DevOps. */
const MAX_SQUASHED_COMMITS = 10;

// A squash can indent the original message.
const WRITER_LINE = new RegExp(
  `^ *(${RENDERER}|${WRITER}): (\\S+) (\\S+)(?: (\\S+))?`,
  'gm',
);
/** A commit without these trailers can name the stage and target in the default subject. */
const DEFAULT_SUBJECT = /^Promote .* to (\S+)(?: \(([^#)]+)\))?/;

/** The pipeline that created a commit. */
export interface Writer {
  /** Entity ref and pipeline name, which survive a new database. */
  name: string;
  /** Pipeline ID, which survives a rename. */
  id: string;
  /** Name of the stage, followed by that of the target or task. */
  stage?: string;
  /** Whether the commit follows `git-clear`. */
  isRendering: boolean;
}

export function writerOf(
  { pipeline, stage, target, task }: StepContext<unknown>,
  isRendering: boolean,
): Writer {
  return {
    name: `${pipeline.entityRef}/${pipeline.name}`,
    id: pipeline.id,
    stage: [stage.name, target?.name, task?.name].filter(Boolean).join('/'),
    isRendering,
  };
}

/** Appends the trailers that identify a commit after a crash. */
export function withTrailers(
  message: string,
  owner: StepOwner,
  idempotencyKey: string,
  writer?: Writer,
): string {
  const { kind, id, promotionId, freight } = owner;
  const lines = [
    ...(kind === 'task' && promotionId
      ? [`${OWNER.promotion}: ${promotionId}`]
      : []),
    `${OWNER[kind]}: ${id}`,
    `${STEP}: ${idempotencyKey}`,
    ...freight.map(f => `${FREIGHT}: ${f}`),
    ...(writer ? [writerLine(writer)] : []),
  ];
  return `${message.trim()}\n\n${lines.join('\n')}\n`;
}

function writerLine({ name, id, stage, isRendering }: Writer): string {
  return `${isRendering ? RENDERER : WRITER}: ${name} ${id} ${stage}`;
}

/** Returns the pipeline that a commit message names, if any. */
export function parseWriter(message: string): Writer | undefined {
  const line = [...message.matchAll(WRITER_LINE)].at(-1);
  if (!line) {
    return undefined;
  }
  const inSubject = DEFAULT_SUBJECT.exec(message)?.slice(1).filter(Boolean);
  const [, trailer, name, id, stage = inSubject?.join('/')] = line;
  return { name, id, stage, isRendering: trailer === RENDERER };
}

/** Returns the distinct trailers that `withTrailers` added to commits, newest first. */
export async function readTrailers(
  revisions: string[],
  call: GitCall,
): Promise<string> {
  const keys = [...Object.values(OWNER), STEP, FREIGHT, RENDERER, WRITER];
  const output = await gitOutput(
    [
      'log',
      `--grep=^${STEP}: `,
      `--max-count=${MAX_SQUASHED_COMMITS}`,
      `--format=%(trailers:${keys.map(key => `key=${key}`).join(',')},unfold)`,
      ...revisions,
      '--',
    ],
    call,
  );
  return [...new Set(output.split('\n').filter(Boolean))].join('\n');
}

/** Returns the idempotency key from a message that `withTrailers` created. */
export function stepOf(message: string): string {
  const prefix = `\n${STEP}: `;
  const start = message.lastIndexOf(prefix) + prefix.length;
  return message.slice(start, message.indexOf('\n', start));
}

/**
 * Finds the commits of a promotion or task in `revisions`. Returns a map from
 * step idempotency key to hash, oldest first.
 */
export async function findStepCommits(
  ...args: Parameters<typeof listStepCommits>
): Promise<Map<string, string>> {
  return new Map(await listStepCommits(...args));
}

/** Like `findStepCommits`, but includes every commit that names a step. */
export async function listStepCommits(
  cwd: string,
  { kind, id }: Pick<StepOwner, 'kind' | 'id'>,
  revisions: string[],
  signal?: AbortSignal,
): Promise<Array<[step: string, commit: string]>> {
  const output = await gitOutput(
    [
      'log',
      '-z',
      '--reverse',
      '--fixed-strings',
      // This matches anywhere in the message; the trailers are checked below.
      `--grep=${OWNER[kind]}: ${id}`,
      `--format=%H%x1e${values(OWNER[kind])}%x1e${values(STEP)}`,
      ...revisions,
      '--',
    ],
    { cwd, signal },
  );
  const found: Array<[string, string]> = [];
  for (const line of output.split('\0').filter(Boolean)) {
    const [commit, owners = '', steps = ''] = line.trim().split('\x1e');
    if (owners.split('\x1f').includes(id)) {
      steps
        .split('\x1f')
        .filter(Boolean)
        .forEach(key => found.push([key, commit]));
    }
  }
  return found;
}

function values(trailer: string): string {
  return `%(trailers:key=${trailer},valueonly,unfold,separator=%x1f)`;
}
