import { Promotion } from '../../model';

const undoCache = new WeakMap<readonly Promotion[], Promotion[]>();

/**
 * Finds the rollback with which a train took a version out of a stage without marking it. The
 * version may not be at fault, so other stages can take it, but it must not return to this
 * stage automatically.
 *
 * @param promotions - the stage's. Every decision calls this, so their rollbacks are cached.
 */
export function findUnmarkedUndo(
  promotions: readonly Promotion[],
  freight: string,
): Promotion | undefined {
  if (!undoCache.has(promotions)) {
    undoCache.set(
      promotions,
      promotions.filter(
        it => it.rollback?.undo?.marks === false && it.startedAt,
      ),
    );
  }
  return undoCache
    .get(promotions)!
    .find(
      undo =>
        undo.rollback!.from.includes(freight) &&
        !promotions.some(
          it => it.id > undo.id && it.startedAt && it.freight.includes(freight),
        ),
    );
}
