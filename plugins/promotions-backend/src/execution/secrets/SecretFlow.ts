import { LoggerService } from '@backstage/backend-plugin-api';
import {
  isTerminal,
  StepCondition,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { withLinkTargets } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { SecretPaths } from './SecretPaths';
import { StepSecrets } from './StepSecrets';
import { ParsedStepResult } from '../ParsedStepResult';

/** Replaces a message that may quote something computed from a secret. */
export const HIDDEN =
  'The details are hidden because they may reveal a secret.';

/** Flows by step context. Only built-in steps may declare outputs public. */
export const secretFlows = new WeakMap<object, SecretFlow>();

/**
 * Tracks where secrets flow during one attempt at a step.
 *
 * `Mask` recognizes only whole secrets. A step is *exposed* if it can see or
 * compute anything else: it is given a secret output, reads a file that may
 * contain a secret, or processes a file together with a secret. The messages
 * and logs of an exposed step are hidden, and its files and outputs are secret.
 */
export class SecretFlow {
  #exposed: boolean;
  /** Set for a runner that does not declare its files. */
  #undeclared?: SecretPaths;
  #paths?: SecretPaths;
  #writesFiles = false;
  #readsIntactFiles = false;
  #publicKeys: string[] = [];

  constructor(
    private readonly runner: StepRunner,
    private readonly config: unknown,
    private readonly secrets: Pick<
      StepSecrets,
      'fields' | 'readsOutputs' | 'values' | 'fingerprint'
    >,
  ) {
    this.#exposed = secrets.readsOutputs;
  }

  /** Call before the step runs, once the working directory is built. */
  async trackFiles(workDir: string, paths: SecretPaths): Promise<void> {
    this.#paths = paths;
    const files = this.runner.files?.(this.config);
    if (!files) {
      this.#undeclared = paths;
      return;
    }
    const hasSecrets = this.#exposed || this.#hasInput || paths.overlaps('.');
    const [reads, writes] = await Promise.all(
      [files.reads ?? [], files.writes ?? []].map(declared =>
        hasSecrets ? withLinkTargets(workDir, declared) : declared,
      ),
    );
    this.#exposed ||= reads.some(
      path => this.#hasInput || paths.overlaps(path),
    );
    this.#writesFiles = writes.length > 0;
    const { readsOutputs, values, fingerprint } = this.secrets;
    this.#readsIntactFiles =
      !readsOutputs && reads.every(path => paths.isIntact(path, fingerprint));
    if (this.#exposed || this.#hasInput) {
      const isIntact =
        this.#readsIntactFiles &&
        this.runner.keepsSecretsIntact?.(
          this.config as Record<string, unknown>,
          Object.values(values),
        );
      writes.forEach(path =>
        paths.add(path, isIntact ? fingerprint : undefined),
      );
    }
  }

  /**
   * Exempts outputs of a step that read a file with secrets.
   *
   * @param find - called only if the mask recognizes every secret in the file
   */
  async declarePublic(find: () => Promise<string[]>): Promise<void> {
    if (this.#exposed && this.#readsIntactFiles) {
      this.#publicKeys = await find();
    }
  }

  /** Whether the step can read a file beyond those that it declares. */
  mayRead(path: string): boolean {
    return this.#exposed || !this.#paths?.overlaps(path);
  }

  /** A runner that uses the directory without declaring files may use them all. */
  onWorkDirAccess(): void {
    const paths = this.#undeclared;
    this.#undeclared = undefined;
    if (paths) {
      this.#exposed ||= paths.overlaps('.');
      if (this.runner.buildsWorkDir && (this.#exposed || this.#hasInput)) {
        paths.add('.');
      }
    }
  }

  /** Which members of the step's output are secret. */
  secretKeys(output: Record<string, unknown>): string[] {
    if (this.#writesFiles) {
      return [];
    }
    const { pure } = this.runner;
    if (pure && isDeepStrictEqual(output, this.config)) {
      return this.secrets.fields;
    }
    return this.#exposed || (pure && this.#hasInput)
      ? Object.keys(output).filter(key => !this.#publicKeys.includes(key))
      : [];
  }

  /** Removes from a result, except its output, what may reveal a secret. */
  redactResult(redactResult: ParsedStepResult): ParsedStepResult {
    if (!this.#exposed) {
      return redactResult;
    }
    const { readsOutputs } = this.secrets;
    if (
      readsOutputs &&
      (redactResult.healthChecks?.length ||
        redactResult.left?.length ||
        redactResult.revised?.length)
    ) {
      return {
        status: 'Errored',
        terminal: true,
        message: `The step '${this.runner.uses}' stores revisions or health checks, so it cannot use a value that was computed from a secret.`,
      };
    }
    const isAboutConfig =
      redactResult.status === 'Succeeded' &&
      this.runner.files !== undefined &&
      !readsOutputs;
    return {
      ...redactResult,
      ...(redactResult.message && !isAboutConfig && { message: HIDDEN }),
      ...(redactResult.conditions && {
        conditions: this.conditions(redactResult.conditions),
      }),
    };
  }

  conditions(conditions: StepCondition[]): StepCondition[] {
    return this.secrets.readsOutputs ? [] : conditions;
  }

  error(error: Error): Error {
    if (!this.#exposed) {
      return error;
    }
    return isTerminal(error) ? new TerminalError(HIDDEN) : new Error(HIDDEN);
  }

  /** A logger that is silent while the step is exposed. */
  logger(logger: LoggerService): LoggerService {
    const write =
      (level: 'error' | 'warn' | 'info' | 'debug'): LoggerService['info'] =>
      (message, meta) => {
        if (!this.#exposed) {
          logger[level](message, meta);
        }
      };
    return {
      error: write('error'),
      warn: write('warn'),
      info: write('info'),
      debug: write('debug'),
      child: meta => this.logger(logger.child(meta)),
    };
  }

  get #hasInput(): boolean {
    return this.secrets.fields.length > 0;
  }
}
