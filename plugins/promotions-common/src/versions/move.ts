import {
  CurrentFreight,
  DesiredState,
  Freight,
  FreightWithStatus,
} from '../model';
import { compareFreight } from './compare';
import { isReturn } from './isReturn';

/** The fields of a `BoardStage` that determine a move. */
export interface MovingStage {
  name: string;
  current: Array<Pick<CurrentFreight, 'origin' | 'freight' | 'promotionId'>>;
  desired?: DesiredState[];
  /** IDs of freight that the stage ran without verifying it. */
  unverified?: string[];
}

/** Returns the stage's current freight of the same origin. */
export function promotedVersion<Item extends Freight>(
  { current }: MovingStage,
  { origin }: Freight,
  freightById: ReadonlyMap<string, Item>,
): Item | undefined {
  return current
    .map(({ freight }) => freightById.get(freight))
    .find(it => it?.origin === origin);
}

/** Whether replacing a version with the freight returns the stage to one that it ran. */
export function isReturnFrom(
  stage: MovingStage,
  freight: FreightWithStatus,
  replaced: Freight | undefined,
): boolean {
  const entry = stage.current.find(({ origin }) => origin === freight.origin);
  const stay = { ...entry, stage: stage.name };
  const hasRun = stage.unverified?.includes(freight.id);
  return (
    replaced !== undefined &&
    isReturn({ freight, current: replaced, stay, hasRun })
  );
}

/**
 * Returns the newest version that a promotion overwrites: the one that an outside
 * commit set, else the promoted one. Running versions do not count, because going
 * back after a failed deployment is a rollback although the old version still
 * runs. Undefined for the promoted version itself, which only repairs drift.
 */
export function versionToOverwrite<Item extends Freight>(
  stage: MovingStage,
  item: Freight & Partial<FreightWithStatus>,
  freightById: ReadonlyMap<string, Item>,
): Item | undefined {
  const { name, desired = [] } = stage;
  const { id, origin, status } = item;
  const find = (ids: string[]) =>
    ids.map(each => freightById.get(each)).find(it => it?.origin === origin);
  const promoted = promotedVersion(stage, item, freightById);
  // A first promotion that failed after its push left its version in git, without making it
  // current. A return to the baseline overwrites that version.
  const isUnfinished =
    !promoted && Object.hasOwn(status?.baselineOf ?? {}, name);
  const [inGit = promoted] = desired
    .flatMap(
      ({ change, freight }) =>
        (change || isUnfinished ? find(freight) : undefined) ?? promoted ?? [],
    )
    .sort(compareFreight);
  return promoted?.id === id ? undefined : inGit;
}
