import { AuthService } from '@backstage/backend-plugin-api';
import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { CatalogReader } from '../../catalog/entities';
import { catalogConditionSource } from './catalog/catalog';
import { httpConditionSource } from './http/http';

/** Condition sources that are available without a module. */
export const builtInConditionSources: ConditionSource[] = [httpConditionSource];

/** Built-in condition sources that depend on backend services. */
export function serviceConditionSources(services: {
  catalog: CatalogReader;
  auth: AuthService;
}): ConditionSource[] {
  return [catalogConditionSource(services)];
}
