import type { SnapshotIndex } from '../lookup/SnapshotIndex';
import { compareFreight, isAlternative } from '../../versions';
import { Freight, Stage } from '../../model';
import { own } from '../../lib/own';

/**
 * Whether following an upstream stage would replace a version of an alternative
 * origin with an older one, such as a hotfix with the release that it patches.
 */
export function undoesAlternative(
  freight: Freight,
  current: Freight | undefined,
): boolean {
  return (
    current !== undefined &&
    current.via !== freight.via &&
    compareFreight(freight, current) > 0
  );
}

/**
 * Returns a test for the releases that the stage's current hotfix has replaced,
 * even if they sort above it. A stage that passes the hotfix on may only be
 * testing it, so it can resume a newer release.
 */
export function replacedByHotfix(
  index: SnapshotIndex,
  { name }: Stage,
  origin: string,
): (freight: Freight) => boolean {
  const { pipeline } = index.snapshot;
  const current = index.currentFreight(name, origin);
  const isEndOfRoute =
    current !== undefined &&
    isAlternative(pipeline, current) &&
    !pipeline.stages
      .flatMap(stage => stage.freight)
      .some(it => it.via === current.via && it.sources.stages.includes(name));
  const replaced = (isEndOfRoute ? index.newestFirst(origin) : []).find(
    ({ via, status }) =>
      via === undefined &&
      own(status.verifiedIn, name) &&
      !own(status.rolledBackFrom ?? {}, name),
  );
  return freight =>
    replaced !== undefined &&
    freight.via === undefined &&
    compareFreight(freight, replaced) >= 0;
}
