import { Decider } from '../rules/decision';
import { PipelineSnapshot } from '../model';

/**
 * Input of one planner in a pass. Each planner gets a fresh context that
 * includes the changes planned so far.
 */
export interface PassContext {
  snapshot: PipelineSnapshot;
  now: Date;
  newId: () => string;
  decide: Decider;
  /**
   * Potentially colliding aliases of freight that is too old for the snapshot.
   */
  takenAliases?: ReadonlySet<string>;
}
