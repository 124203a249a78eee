import { personName } from '../../lib/sentences';

/**
 * Returns the message for an aborted promotion, task or run.
 *
 * @param actor - Entity ref.
 */
export function abortedBy(actor: string): string {
  return `Aborted by ${personName(actor)}.`;
}
