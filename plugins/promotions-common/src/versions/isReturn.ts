import { CurrentFreight, Freight, FreightWithStatus } from '../model';
import { own } from '../lib/own';
import { compareFreight } from './compare';

/**
 * Whether promoting freight takes a stage back to older freight that it ran
 * before. That is a rollback, unless it undoes the stage's last rollback.
 */
export function isReturn(options: {
  freight: FreightWithStatus;
  /** The stage's current freight of the same origin. */
  current: Freight;
  /** The stay of `current` in the stage. */
  stay: Pick<CurrentFreight, 'stage' | 'promotionId'>;
  /** Set if the stage ran `freight`, even if it never verified it. */
  hasRun?: boolean;
}): boolean {
  const { freight, current, stay, hasRun } = options;
  const { verifiedIn, rolledBackFrom = {}, baselineOf = {} } = freight.status;
  const mark = own(rolledBackFrom, stay.stage);
  return (
    (hasRun ||
      Object.hasOwn(baselineOf, stay.stage) ||
      own(verifiedIn, stay.stage) !== undefined) &&
    compareFreight(freight, current) > 0 &&
    (!mark || mark.promotionId !== stay.promotionId)
  );
}
