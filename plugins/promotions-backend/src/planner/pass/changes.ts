import {
  CheckAnswer,
  NewPromotion,
  NewTask,
  PipelineSnapshot,
  SettledEvent,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  Freight,
  Hold,
  StageRun,
  TargetState,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import {
  withNewPromotions,
  withNewTasks,
  PromotionUpdate,
  withRuns,
  withSettledEvents,
  TaskUpdate,
  withPromotionUpdates,
  withTaskUpdates,
} from './state/work';
import { Entry, moveFreight, Verified } from './state/stays';
import { withConditions } from './state/conditions';
import { withChecks, withTargets, withHolds } from './state/facts';
import { append } from './state/appended';
import { withClusterRollbacks } from './state/clusterRollbacks';

/** The changes that a pass writes, atomically. */
export interface UntypedPassChanges {
  freightCreated: Freight[];
  entered: Entry[];
  verified: Verified[];
  runs: StageRun[];
  tasksCreated: NewTask[];
  tasksUpdated: TaskUpdate[];
  eventsSettled: SettledEvent[];
  targets: TargetState[];
  conditions: Condition[];
  /** Keyed by stage and origin. */
  holdsSet: Hold[];
  /** Claims and results of checks, keyed by stage, freight and gate. */
  checks: CheckAnswer[];
  promotionsCreated: NewPromotion[];
  promotionsUpdated: PromotionUpdate[];
  timeline: Array<Omit<TimelineEntry, 'id'>>;
}

/** The changes of a planner, whose timeline entries are checked by kind. */
export interface PassChanges extends UntypedPassChanges {
  timeline: NewTimelineEntry[];
}

export function noChanges(): PassChanges {
  return {
    freightCreated: [],
    entered: [],
    verified: [],
    runs: [],
    tasksCreated: [],
    tasksUpdated: [],
    eventsSettled: [],
    targets: [],
    conditions: [],
    holdsSet: [],
    checks: [],
    promotionsCreated: [],
    promotionsUpdated: [],
    timeline: [],
  };
}

export function mergeChanges(a: PassChanges, b: PassChanges): PassChanges {
  const names = Object.keys(a) as Array<keyof PassChanges>;
  return Object.fromEntries(
    names.map(name => [name, [...a[name], ...b[name]]]),
  ) as unknown as PassChanges;
}

export function isEmpty(changes: UntypedPassChanges): boolean {
  return Object.values(changes).every(list => list.length === 0);
}

/** Returns the snapshot with the changes applied. */
export function applyToSnapshot<S extends PipelineSnapshot>(
  snapshot: S,
  changes: UntypedPassChanges,
): S {
  let next = moveFreight(snapshot, {
    created: changes.freightCreated,
    entered: changes.entered,
    verified: changes.verified,
  });
  next = withRuns(next, changes.runs);
  next = withTaskUpdates(
    withNewTasks(next, changes.tasksCreated),
    changes.tasksUpdated,
  );
  next = withSettledEvents(next, changes.eventsSettled);
  next = withTargets(next, changes.targets);
  next = withConditions(next, changes.conditions);
  next = withHolds(next, changes.holdsSet);
  next = withChecks(next, changes.checks);
  next = withPromotionUpdates(
    withNewPromotions(next, changes.promotionsCreated),
    changes.promotionsUpdated,
  );
  next = append(next, 'timeline', changes.timeline);
  return withClusterRollbacks(next, changes.targets);
}
