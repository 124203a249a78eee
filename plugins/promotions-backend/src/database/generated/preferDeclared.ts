import { GENERATED_REF } from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Returns the stored pipelines of an entity that a document may continue. If an
 * annotation is removed and restored, the team gets its own pipeline back, with its
 * rejections and holds, instead of the one that was generated in between.
 */
export function preferDeclared<T extends { ref: string }>(
  pipelines: T[],
  hasDocument: (pipeline: T) => boolean,
): T[] {
  const declared = pipelines.filter(({ ref }) => ref !== GENERATED_REF);
  return declared.some(hasDocument) ? declared : pipelines;
}
