import type {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../model';
import { createDecider } from './decide';

/**
 * Decides about freight that goes together or not at all. Each member has to
 * meet everything; the answer is that of the one furthest from it, with the
 * others in `with`. Of one freight it is the usual decision.
 *
 * @public
 */
export function decideTogether(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  /** At least one, and at most one of each origin. */
  members: readonly FreightWithStatus[];
  now: Date;
  /** As for {@link createDecider}. */
  actor?: string;
  hidden?: ReadonlySet<string>;
  /** As for a {@link Decider}. */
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

/** The decision for a set, from those for its members; at least one. @public */
export function jointDecision(decisions: readonly Decision[]): Decision {
  const [furthest, ...others] = [...decisions].sort(
    (a, b) => distance(b) - distance(a),
  );
  return others.length > 0 ? { ...furthest, with: others } : furthest;
}

/** Time alone is nearer than people, and they are nearer than a change. */
function distance({ verdict, eligibleAt }: Decision): number {
  const never = Number.MAX_SAFE_INTEGER;
  return {
    Eligible: 0,
    Waiting: eligibleAt ? Date.parse(eligibleAt) : never - 1,
    Blocked: never,
  }[verdict];
}

/** One decision for each freight that the decision is about. @public */
export function memberDecisions({
  with: others = [],
  ...own
}: Decision): Decision[] {
  return [own, ...others];
}
