import {
  Freeze,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import { windowStatus } from '@promotions/backstage-plugin-promotions-common/internal';

/** Freezes that block promotions now, by ID. The one that ends last is first. */
export type ActiveFreezes = Map<string, NonNullable<MatrixStage['freeze']>>;

/** Sorts after every timestamp. */
const NO_END = '~';

export function activeFreezes(freezes: Freeze[], now: Date): ActiveFreezes {
  const active = freezes.flatMap(({ id, name, title = name, windows }) => {
    const { status, until } = windowStatus({
      allow: [],
      deny: windows,
      now: now.getTime(),
    });
    return status === 'Met' ? [] : [{ id, title, until }];
  });
  return new Map(
    active
      .sort((a, b) => ((a.until ?? NO_END) < (b.until ?? NO_END) ? 1 : -1))
      .map(({ id, ...freeze }) => [id, freeze]),
  );
}
