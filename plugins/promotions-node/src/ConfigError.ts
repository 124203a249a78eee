import { recognizeAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';
import { InputError } from '@backstage/errors';

export interface ConfigProblem {
  /** The full key, such as `promotions.grants[0].name`. */
  path: string;
  message: string;
}

/** Invalid values in the app configuration. */
export class ConfigError extends InputError {
  static {
    recognizeAcrossCopies(this, 'ConfigError');
  }

  static at(path: string, message: string): ConfigError {
    return new ConfigError([{ path, message }]);
  }

  constructor(readonly problems: ConfigProblem[]) {
    const texts = problems.map(({ path, message }) => `${path}: ${message}`);
    super(`Invalid configuration: ${texts.join('; ')}`);
  }
}
