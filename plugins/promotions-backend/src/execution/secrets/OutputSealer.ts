import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  SEALED_OUTPUT,
  SealedOutput,
  sealedOutputOf,
  stepName,
  withoutSealedOutput,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createCipheriv,
  createDecipheriv,
  hkdfSync,
  randomBytes,
} from 'node:crypto';
import { RenderError } from '../RenderError';
import { MASK, Mask } from './Mask';

const CIPHER = 'aes-256-gcm';
const IV_BYTES = 12;
const TAG_BYTES = 16;

type Output = Record<string, unknown>;

/**
 * Encrypts the secret outputs of one promotion or task, so that they survive a
 * restart. The key is derived from the secrets that its steps use: the database
 * alone reveals nothing, and revoking a grant also revokes what was computed.
 */
export class OutputSealer {
  /** @param secrets - the secrets of the work that are granted now, by name */
  constructor(
    private readonly workId: string,
    private readonly secrets: ReadonlyMap<string, string>,
  ) {}

  /** Returns the output to store: `keys` are encrypted, and the rest is masked. */
  seal(output: Output, keys: string[], mask: Mask): Output {
    const entries = Object.entries(output);
    const secret = Object.fromEntries(
      entries.filter(([key]) => keys.includes(key)),
    );
    const masked = mask.json(
      Object.fromEntries(
        entries
          .filter(([key]) => key !== SEALED_OUTPUT)
          .map(([key, value]) => [key, keys.includes(key) ? MASK : value]),
      ),
    );
    if (keys.length === 0) {
      return masked;
    }
    const names = [...this.secrets.keys()];
    const sealed: SealedOutput = {
      keys: mask.json(keys),
      secrets: names,
      // Without a granted secret there is no key, and the values are dropped.
      data: names.length > 0 ? this.#encrypt(secret, names) : '',
    };
    return { ...masked, [SEALED_OUTPUT]: sealed };
  }

  /**
   * Returns the secret outputs of a step in clear.
   *
   * @throws RenderError if a secret has changed or is no longer granted
   */
  secretOutputs(step: StepRecord): Output {
    const sealed = sealedOutputOf(step);
    try {
      return sealed ? this.#decrypt(sealed) : {};
    } catch {
      throw new RenderError(
        `The secret outputs of step '${stepName(
          step,
        )}' are unavailable because a secret has changed or is no longer granted. Promote again, or rerun the task.`,
      );
    }
  }

  /** Returns a copy of the step with all outputs in clear. Never store it. */
  open(step: StepRecord): StepRecord {
    const { output } = withoutSealedOutput(step);
    return output
      ? { ...step, output: { ...output, ...this.secretOutputs(step) } }
      : step;
  }

  #encrypt(output: Output, names: string[]): string {
    const iv = randomBytes(IV_BYTES);
    const cipher = createCipheriv(CIPHER, this.#key(names), iv);
    const text = [cipher.update(JSON.stringify(output)), cipher.final()];
    return Buffer.concat([iv, ...text, cipher.getAuthTag()]).toString('base64');
  }

  #decrypt({ secrets, data }: SealedOutput): Output {
    const bytes = Buffer.from(data, 'base64');
    const iv = bytes.subarray(0, IV_BYTES);
    const decipher = createDecipheriv(CIPHER, this.#key(secrets), iv);
    decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
    const text = decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES));
    return JSON.parse(Buffer.concat([text, decipher.final()]).toString());
  }

  #key(names: string[]): Buffer {
    const values = JSON.stringify(names.map(name => this.secrets.get(name)));
    return Buffer.from(hkdfSync('sha256', values, this.workId, CIPHER, 32));
  }
}
