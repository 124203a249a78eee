import { HumanDuration } from '@backstage/types';

export interface Config {
  promotions?: {
    /** The step `helm-template`. */
    helm?: {
      /**
       * The Helm executable: a name on the PATH, or an absolute path. Default:
       * `helm`.
       */
      command?: string;
      /**
       * Timeout for rendering one chart, from 1 second to 1 hour. Default: 1
       * minute.
       */
      timeout?: HumanDuration | string;
    };
  };
}
