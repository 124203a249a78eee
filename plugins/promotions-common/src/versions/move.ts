import {
  CurrentFreight,
  DesiredState,
  Freight,
  FreightWithStatus,
} from '../model';
import { compareFreight } from './compare';
import { isReturn } from './isReturn';

/** The fields of a `BoardStage` that determine a move. */
interface MovingStage {
  name: string;
  current: Array<Pick<CurrentFreight, 'origin' | 'freight' | 'promotionId'>>;
  desired?: DesiredState[];
  unverified?: string[];
}

/**
 * Returns how promoting the freight moves a stage. A `return` is a rollback, and
 * `down` is any other step to older freight.
 */
export function moveOf(
  stage: MovingStage,
  id: string,
  freightById: ReadonlyMap<string, FreightWithStatus>,
): 'forward' | 'return' | 'down' {
  const freight = freightById.get(id);
  const current = freight && versionToOverwrite(stage, freight, freightById);
  if (!current) {
    return 'forward';
  }
  const entry = stage.current.find(({ origin }) => origin === freight.origin);
  const stay = { ...entry, stage: stage.name };
  const hasRun = stage.unverified?.includes(id);
  if (isReturn({ freight, current, stay, hasRun })) {
    return 'return';
  }
  return compareFreight(freight, current) > 0 ? 'down' : 'forward';
}

/**
 * Returns the newest version that a promotion overwrites: the one that an outside
 * commit set, else the promoted one. Running versions do not count, because going
 * back after a failed deployment is a rollback although the old version still
 * runs. Undefined for the promoted version itself, which only repairs drift.
 */
export function versionToOverwrite<Item extends Freight>(
  { name, current, desired = [] }: MovingStage,
  { id, origin, status }: Freight & Partial<FreightWithStatus>,
  freightById: ReadonlyMap<string, Item>,
): Item | undefined {
  const find = (ids: string[]) =>
    ids.map(each => freightById.get(each)).find(it => it?.origin === origin);
  const promoted = find(current.map(({ freight }) => freight));
  // A first promotion that failed after its push left its version only in git.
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
