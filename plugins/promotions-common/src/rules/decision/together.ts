import type {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { createDecider } from './decide';

/**
 * Decides for a set of freight that is promoted atomically. Every member must
 * meet all requirements. Returns the decision of the member furthest from
 * eligible, with the others in `with`.
 */
export function decideTogether(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  /** At least one, and at most one per origin. */
  members: readonly FreightWithStatus[];
  now: Date;
  /** See {@link createDecider}. */
  actor?: string;
  hidden?: ReadonlySet<string>;
  /** See {@link Decider}. */
  requestedBy?: string;
}): Decision {
  const { snapshot, stage, members, now, requestedBy } = options;
  const together = members.map(({ id }) => id);
  const decide = createDecider(
    members.length > 1 ? { ...snapshot, together } : snapshot,
    now,
    options,
  );
  return jointDecision(
    members.map(member => decide(stage, member, requestedBy)),
  );
}

/** Combines the decisions of a set's members. Requires at least one. */
export function jointDecision(decisions: readonly Decision[]): Decision {
  const [furthest, ...others] = [...decisions].sort(
    (a, b) => distance(b) - distance(a),
  );
  return others.length > 0 ? { ...furthest, with: others } : furthest;
}

/** Sort order: eligible, waiting for a time, waiting for users, blocked. */
function distance({ verdict, eligibleAt }: Decision): number {
  const never = Number.MAX_SAFE_INTEGER;
  return {
    Eligible: 0,
    Waiting: eligibleAt ? Date.parse(eligibleAt) : never - 1,
    Blocked: never,
  }[verdict];
}
