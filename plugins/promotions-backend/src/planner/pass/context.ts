import {
  Decider,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';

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
