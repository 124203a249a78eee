import { SchedulerServiceTaskScheduleDefinitionConfig } from '@backstage/backend-plugin-api';

export interface Config {
  search?: {
    collators?: {
      /** Pipelines, stages and versions of Promotions. */
      promotions?: {
        /**
         * Indexing schedule. Default: every 10 minutes, with a timeout of 15
         * minutes.
         */
        schedule?: SchedulerServiceTaskScheduleDefinitionConfig;
        /**
         * Path of an entity's Promotions tab. Default:
         * `/catalog/:namespace/:kind/:name/promotions`.
         */
        locationTemplate?: string;
      };
    };
  };
}
