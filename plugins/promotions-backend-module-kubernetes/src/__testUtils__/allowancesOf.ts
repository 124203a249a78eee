import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { readAllowances } from '../jobs/allowances';

export const allowancesOf = (jobs: JsonObject[]) =>
  readAllowances(new ConfigReader({ promotions: { kubernetes: { jobs } } }));
