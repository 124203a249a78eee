import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionNoun } from '@promotions/backstage-plugin-promotions-common/internal';
import { Session } from '../commands/session';

/** Names the outside change that a new promotion overwrites, if there is one. */
export function warnOfOverwrite(
  { progress }: Session,
  { decision, promotion }: { decision: Decision; promotion?: Promotion },
): void {
  if (decision.overwrites) {
    const noun = promotionNoun(promotion);
    progress.note(
      `Warning: ${decision.overwrites} This ${noun} overwrites it.`,
    );
  }
}
