import {
  ProgramResult,
  runProgram,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { helmEnvironment } from './environment';
import { HelmOptions } from './options';

/** Options for one Helm invocation. */
export interface HelmCall {
  /** A private temporary directory, used as Helm's home. */
  home: string;
  /** Standard input. */
  input?: string;
  signal: AbortSignal;
}

// The first version with `--skip-schema-validation`. Older versions are
// unmaintained.
const MIN_VERSION = [3, 16];

const MAX_OUTPUT = 16 * 1024 * 1024;

/** Runs the `helm` executable of the backend host. */
export class Helm {
  private versionChecked = false;

  constructor(private readonly options: HelmOptions) {}

  /**
   * Runs Helm without a shell and returns its output, even if it fails.
   *
   * @throws TerminalError if Helm is missing, too old or exceeds the output
   * limit; Error on timeout; or the signal's reason on abort, which kills the
   * process.
   */
  async run(args: string[], call: HelmCall): Promise<ProgramResult> {
    if (!this.versionChecked) {
      await this.checkVersion(call);
      this.versionChecked = true;
    }
    return this.start(args, call);
  }

  private async start(
    args: string[],
    { home, input, signal }: HelmCall,
  ): Promise<ProgramResult> {
    const { command, timeoutMs } = this.options;
    const timeout = AbortSignal.timeout(timeoutMs);
    try {
      return await runProgram({
        command,
        args,
        cwd: home,
        env: helmEnvironment(home),
        input,
        signal: AbortSignal.any([signal, timeout]),
        maxOutput: MAX_OUTPUT,
        messages: {
          missing: `Helm is not installed on the backend host: '${command}' not found. Install Helm ${MIN_VERSION.join(
            '.',
          )} or later, or set its path in promotions.helm.command.`,
          tooMuch: `Helm output exceeds the limit of ${
            MAX_OUTPUT / 1024 ** 2
          } MiB. Render the chart in parts, using values to disable resources.`,
        },
      });
    } catch (error) {
      if (error === timeout.reason && !signal.aborted) {
        throw new Error(
          `Helm timed out after ${
            timeoutMs / 1000
          } seconds. Check the chart, or ask an administrator to raise promotions.helm.timeout.`,
          { cause: error },
        );
      }
      throw error;
    }
  }

  private async checkVersion({ home, signal }: HelmCall): Promise<void> {
    const { code, stdout, stderr } = await this.start(['version', '--short'], {
      home,
      signal,
    });
    const output = (stdout || stderr).trim().slice(0, 200);
    const [, major, minor] = /^v(\d+)\.(\d+)\./.exec(output) ?? [];
    if (code !== 0 || major === undefined) {
      throw new TerminalError(
        `'${this.options.command}' did not report a Helm version. Output: ${output}. Check promotions.helm.command.`,
      );
    }
    const [minMajor, minMinor] = MIN_VERSION;
    const old =
      Number(major) < minMajor ||
      (Number(major) === minMajor && Number(minor) < minMinor);
    if (old) {
      throw new TerminalError(
        `The backend host has Helm ${output}, which is too old. Install Helm ${MIN_VERSION.join(
          '.',
        )} or later.`,
      );
    }
  }
}
