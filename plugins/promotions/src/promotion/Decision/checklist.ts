import {
  BoardStage,
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  REQUIREMENT_TRAITS,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { jointRequirements } from '../../model/freightSets';

/** A longer checklist starts with the unmet requirements. */
const MAX_UNSORTED = 4;
/** Maximum number of rows, except that unmet requirements are always listed in full. */
const MAX_ROWS = 6;

/** Selects the requirements that a stage's card lists. */
export function checklistOf(
  stage: Pick<BoardStage, 'upstreams'>,
  decision: Decision,
  options: {
    /** Lists only the deciding requirement. */
    isCompact?: boolean;
    /** Lists only the unmet requirements. */
    isBrief?: boolean;
    /** Whether the card's status already names the upstream stages. */
    awaitsUpstream?: boolean;
  },
): { rows: Requirement[]; hidden: number } {
  const { isCompact, isBrief, awaitsUpstream } = options;
  const all = jointRequirements(decision).filter(
    requirement =>
      !isTrivial(stage, requirement) &&
      !(awaitsUpstream && requirement.kind === 'upstream'),
  );
  const blocking = ['Unmet', 'Waiting'].flatMap(status =>
    all.filter(requirement => requirement.status === status),
  );
  if (isCompact || isBrief) {
    return { rows: isCompact ? blocking.slice(0, 1) : blocking, hidden: 0 };
  }
  const rows =
    all.length > MAX_UNSORTED
      ? [...blocking, ...all.filter(each => !isOpen(each))].slice(
          0,
          Math.max(MAX_ROWS, blocking.length),
        )
      : all;
  return { rows, hidden: all.length - rows.length };
}

/** Whether the requirement is met by almost every version, or has no state. */
function isTrivial(
  { upstreams }: Pick<BoardStage, 'upstreams'>,
  { kind, status }: Requirement,
): boolean {
  if (status === 'NotEvaluated') {
    return kind !== 'check' && kind !== 'lock';
  }
  // A rejection is omitted because the card shows it separately, as a reason
  // not to ship.
  return (
    kind === 'rejected' ||
    (status === 'Met' &&
      (['origin', 'freeze'].includes(kind) ||
        (kind === 'upstream' && upstreams.length === 0)))
  );
}

/**
 * Whether a full list has the requirement. It omits the ones that would only
 * repeat their title, or whose title would claim what is not known yet, and freezes
 * that are not in effect.
 */
export function isListed({ kind, status, since }: Requirement): boolean {
  if (kind === 'freeze' && status === 'Met') {
    return false;
  }
  return status === 'NotEvaluated'
    ? !REQUIREMENT_TRAITS[kind]?.reportsFailure
    : status !== 'Met' || !!since || (kind !== 'origin' && kind !== 'rejected');
}

/** Progress of an `upstream` requirement. Empty if it has no details. */
export function upstreamProgress({ details = {} }: Requirement) {
  const {
    verified = [],
    missing = [],
    required = 0,
  } = details as { verified?: string[]; missing?: string[]; required?: number };
  return { verified, missing, required };
}
