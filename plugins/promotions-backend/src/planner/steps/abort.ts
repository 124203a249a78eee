import { personName } from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Returns the message for an aborted promotion, task or run.
 *
 * @param actor - Entity ref.
 */
export function abortedBy(actor: string): string {
  return `Aborted by ${personName(actor)}.`;
}
