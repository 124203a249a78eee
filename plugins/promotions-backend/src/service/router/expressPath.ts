import { Operation } from '@promotions/backstage-plugin-promotions-common/internal';

/** Converts an operation's path to Express syntax. */
export function expressPath(operation: Operation): string {
  return operation.path.replace(/\{(\w+)\}/g, ':$1');
}
