import {
  readSchedulerServiceTaskScheduleDefinitionFromConfig,
  SchedulerServiceTaskScheduleDefinition,
} from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';

const KEY = 'search.collators.promotions';

/** Same as the catalog collator's. */
const DEFAULT_SCHEDULE: SchedulerServiceTaskScheduleDefinition = {
  frequency: { minutes: 10 },
  timeout: { minutes: 15 },
  initialDelay: { seconds: 3 },
};

const DEFAULT_LOCATION = '/catalog/:namespace/:kind/:name/promotions';

export interface SearchOptions {
  schedule: SchedulerServiceTaskScheduleDefinition;
  /** Path of an entity's Promotions tab. */
  locationTemplate: string;
}

/** @throws Error if the configuration is invalid */
export function readOptions(root: Config): SearchOptions {
  const config = root.getOptionalConfig(KEY);
  const schedule = config?.getOptionalConfig('schedule');
  return {
    schedule: schedule
      ? readSchedulerServiceTaskScheduleDefinitionFromConfig(schedule)
      : DEFAULT_SCHEDULE,
    locationTemplate:
      config?.getOptionalString('locationTemplate') ?? DEFAULT_LOCATION,
  };
}
