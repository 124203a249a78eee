import { Decider } from '../rules/decision';
import { CompleteSnapshot, PipelineSnapshot } from '../model';

/**
 * Input of one planner in a pass. Each planner gets a fresh context that
 * includes the changes planned so far.
 */
export interface PassContext {
  snapshot: CompleteSnapshot;
  now: Date;
  newId: () => string;
  decide: Decider;
  /**
   * Potentially colliding aliases of freight that is too old for the snapshot.
   */
  takenAliases?: ReadonlySet<string>;
}

/**
 * Returns the freight's alias, or a prefix of its ID if it is not in the
 * snapshot.
 *
 * @deprecated Messages name the version: use `freightVersion`.
 *
 * @public
 */
export function aliasOf(
  snapshot: Pick<PipelineSnapshot, 'freight'>,
  freight: string,
): string {
  return (
    snapshot.freight.find(f => f.id === freight)?.alias ?? freight.slice(0, 7)
  );
}
