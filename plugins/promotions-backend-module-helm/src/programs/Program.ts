import {
  ProgramResult,
  runProgram,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { mkdir, mkdtemp, realpath, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isolatedEnvironment } from './environment';
import { messageOf } from './message';
import { ProgramOptions } from './options';

/** A program that renders manifests. */
export interface ProgramKind {
  name: string;
  /** Key under `promotions` in the configuration. */
  key: 'helm' | 'kustomize';
  minVersion: [number, number];
  versionArgs: string[];
  /** Noun for the program's input in messages, such as `chart`. */
  subject: string;
  /** How to stay below the output limit. */
  outputHint: string;
  environment?: Record<string, string>;
}

export const HELM: ProgramKind = {
  name: 'Helm',
  key: 'helm',
  // The first version with `--skip-schema-validation`.
  minVersion: [3, 16],
  versionArgs: ['version', '--short'],
  subject: 'chart',
  outputHint: 'Render the chart in parts, using values to disable resources.',
};

export const KUSTOMIZE: ProgramKind = {
  name: 'Kustomize',
  key: 'kustomize',
  // The first version with `--helm-kube-version`.
  minVersion: [5, 4],
  versionArgs: ['version'],
  subject: 'kustomization',
  outputHint: 'Split the kustomization into several.',
  // Kustomize clones remote bases with git.
  environment: { GIT_ALLOW_PROTOCOL: 'none' },
};

/** The private temporary directory of one step, and the step's context. */
export interface Sandbox extends Pick<
  StepContext<unknown>,
  'workDir' | 'signal' | 'logger' | 'withoutSecrets'
> {
  folder: string;
  /** Maps temporary paths to the paths that messages show. */
  names: Map<string, string>;
}

export async function withSandbox<T>(
  context: StepContext<unknown>,
  work: (sandbox: Sandbox) => Promise<T>,
): Promise<T> {
  const { workDir, signal, logger } = context;
  // Resolve symlinks, because the programs' messages use the real path.
  const folder = await realpath(
    await mkdtemp(join(temporaryDirectory(), 'promotions-helm-')),
  );
  try {
    await mkdir(join(folder, 'home'));
    return await work({
      workDir,
      signal,
      logger,
      folder,
      withoutSecrets: value => context.withoutSecrets(value),
      names: new Map([[`${folder}/`, '']]),
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

const MAX_OUTPUT = 16 * 1024 * 1024;
const MAX_MESSAGE_LENGTH = 2000;

/** Runs Helm or Kustomize of the backend host in a sandbox. */
export class Program {
  private versionChecked = false;

  constructor(
    private readonly kind: ProgramKind,
    readonly options: ProgramOptions,
  ) {}

  /**
   * Runs the program without a shell and returns its standard output.
   *
   * @param call - `action` completes "Helm could not …"
   * @throws TerminalError if the program fails, is missing, too old or exceeds
   * the output limit; Error on timeout; or the signal's reason on abort, which
   * kills the process.
   */
  async run(
    sandbox: Sandbox,
    call: { args: string[]; input?: string; action: string },
  ): Promise<string> {
    await this.checkVersion(sandbox);
    const { name } = this.kind;
    const { code, stdout, stderr } = await this.start(sandbox, call);
    // Redact first: a secret may be unrecognizable after lines are joined or
    // truncated.
    const errorText = messageOf(
      sandbox.withoutSecrets(stderr),
      sandbox.names,
    ).slice(0, MAX_MESSAGE_LENGTH);
    if (code !== 0) {
      throw new TerminalError(
        `${name} could not ${call.action}: ${
          errorText || `exit code ${code}.`
        }`,
      );
    }
    if (errorText !== '') {
      sandbox.logger.warn(`${name} reported: ${errorText}`);
    }
    return stdout;
  }

  /** @throws TerminalError if the program is missing or too old */
  async checkVersion(sandbox: Sandbox): Promise<void> {
    if (this.versionChecked) {
      return;
    }
    const { name, key, minVersion, versionArgs } = this.kind;
    const { code, stdout, stderr } = await this.start(sandbox, {
      args: versionArgs,
    });
    const output = (stdout || stderr).trim().slice(0, 200);
    const [, major, minor] =
      /^(?:\{Version:kustomize\/)?v(\d+)\.(\d+)\./.exec(output) ?? [];
    if (code !== 0 || major === undefined) {
      throw new TerminalError(
        `'${this.options.command}' did not report a ${name} version. Output: ${output}. Check promotions.${key}.command.`,
      );
    }
    const [minMajor, minMinor] = minVersion;
    if ((Number(major) - minMajor || Number(minor) - minMinor) < 0) {
      throw new TerminalError(
        `The backend host has ${name} ${output}, which is too old. ${this.installHint()}.`,
      );
    }
    this.versionChecked = true;
  }

  private async start(
    { folder, signal }: Sandbox,
    { args, input }: { args: string[]; input?: string },
  ): Promise<ProgramResult> {
    const { name, key, subject, outputHint, environment } = this.kind;
    const { command, timeoutMs } = this.options;
    const home = join(folder, 'home');
    const timeout = AbortSignal.timeout(timeoutMs);
    try {
      return await runProgram({
        command,
        args,
        cwd: home,
        env: { ...isolatedEnvironment(home), ...environment },
        input,
        signal: AbortSignal.any([signal, timeout]),
        maxOutput: MAX_OUTPUT,
        messages: {
          missing: `${name} is not installed on the backend host: '${command}' not found. ${this.installHint()}, or set its path in promotions.${key}.command.`,
          tooMuch: `${name} output exceeds the limit of ${
            MAX_OUTPUT / 1024 ** 2
          } MiB. ${outputHint}`,
        },
      });
    } catch (error) {
      if (error === timeout.reason && !signal.aborted) {
        throw new Error(
          `${name} timed out after ${
            timeoutMs / 1000
          } seconds. Check the ${subject}, or ask an administrator to raise promotions.${key}.timeout.`,
          { cause: error },
        );
      }
      throw error;
    }
  }

  private installHint(): string {
    const { name, minVersion } = this.kind;
    return `Install ${name} ${minVersion.join('.')} or later`;
  }
}
