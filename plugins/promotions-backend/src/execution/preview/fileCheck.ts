import {
  Preview,
  StepRecord,
  StepDeclarations,
} from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  GIT_STEP,
  stepName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  safePath,
  StepContext,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  CommittedFile,
  openTextFile,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { Registry } from '../../engine/registry';
import { Files } from '../desiredState/fieldValues';

/** What cloning, and then writing the version into the clone, has shown. */
export interface FileCheck {
  hasCloned: boolean;
  /** The messages of the steps that write the version, if all have succeeded and there is one. */
  written?: string[];
  /** Why the steps did not get further. */
  message?: string;
  /** Whether that reason is lasting. */
  fails: boolean;
  /** The files as they were before the steps changed them. Never show their contents. */
  original: Files;
}

type Runner = StepRunner & StepDeclarations;

/**
 * Keeps all steps out of a preview, except those that clone or write the version.
 * Others could quote a file, or pass its contents to a later step.
 *
 * @param original - receives each file before its first change
 */
export function onlyFileSteps(
  steps: Registry['steps'],
  original: Map<string, CommittedFile>,
): Registry['steps'] {
  return new Map(
    [...steps].map(([uses, runner]: [string, Runner]) => {
      const isClone = uses === GIT_STEP.clone;
      const overrides: Partial<StepRunner> = {
        preview: runner.preview && (isClone || Boolean(runner.versionFields)),
        changedFiles: undefined,
        run: context =>
          isClone ? runner.run(context) : write(runner, context, original),
      };
      return [uses, Object.assign(Object.create(runner), overrides)];
    }),
  );
}

async function write(
  runner: Runner,
  context: StepContext<unknown>,
  original: Map<string, CommittedFile>,
) {
  const { config, workDir } = context;
  const { reads = [] } = runner.files?.(config) ?? {};
  const paths = await Promise.all(reads.map(it => safePath(workDir, it)));
  const found = paths.findIndex(path => existsSync(path));
  const file = found >= 0 && statSync(paths[found]).isFile() && reads[found];
  if (file && !original.has(posix.normalize(file))) {
    const { text } = await openTextFile(workDir, file, { allowLatin1: true });
    original.set(posix.normalize(file), { text, hash: hash('sha256', text) });
  }
  try {
    // An output can have values from the file, which a later step could quote.
    return { ...(await runner.run(context)), output: undefined };
  } catch (error) {
    // The error of a step that has read its file can name that file's keys and values.
    if (found < 0 || !isTerminal(error)) {
      throw error;
    }
    const cause = file
      ? `${file} exists, but the version cannot be written to it. ${adviseOn(
          config,
        )}`
      : 'The version cannot be written.';
    throw new TerminalError(
      `${cause} The preview of a promotion shows the exact cause.`,
    );
  }
}

function adviseOn(config: unknown): string {
  const { set = {}, updates = [] } = config as {
    set?: object;
    updates?: Array<{ key: string }>;
  };
  const keys = [...Object.keys(set), ...updates.map(it => it.key)];
  return keys.length > 0
    ? `Check that it is valid, and has ${formatList(
        keys.map(it => `'${it}'`),
      )}.`
    : "Check that it is valid, and that the manifests use the version's image under that name.";
}

export function toFileCheck(
  { message, stoppedBefore, fails = false }: Preview,
  steps: StepRecord[],
  runners: ReadonlyMap<string, Runner>,
): Omit<FileCheck, 'original'> {
  const haveSucceeded = (some: StepRecord[]) =>
    some.length > 0 && some.every(it => it.state === 'Succeeded');
  const started = steps.filter(it => it.attempts > 0);
  const writing = steps.filter(it => runners.get(it.uses)?.versionFields);
  // A full preview may well run this step, so the preview's message would mislead.
  const skipped = steps.find(
    it => !fails && message && it.id === stoppedBefore,
  );
  return {
    hasCloned: haveSucceeded(started.filter(it => it.uses === GIT_STEP.clone)),
    written: haveSucceeded(writing)
      ? writing.flatMap(it => it.message ?? [])
      : undefined,
    message: skipped
      ? `This check only clones and writes the version, so it stops before step '${stepName(
          skipped,
        )}'.`
      : message,
    fails,
  };
}
