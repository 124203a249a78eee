import {
  ActionKind,
  Freight,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { compareFreight, displayVersion } from '../../versions';
import { isAdoptedIn } from '../baseline';
import { describeSplitImages } from '../decision/splitImages';
import { describeNewerInGit, whyBehindGit } from '../desired';
import { findUpstreamGap, UpstreamGap } from '../evidence/upstreamEvidence';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { describeObjection, EFFECTS, objectionsTo } from '../objections';
import { whyOverChangeLimit } from './changeLimit';

/** Why a policy leaves a version to a user. */
export interface PolicyObstacle {
  kind: keyof typeof RULES;
  /** A sentence that names the version, and no other stage. */
  message: string;
  /** The action that removes the obstacle. */
  action: ActionKind;
  /** Set if the policy continues once the cause has gone, without a promotion. */
  isWait?: boolean;
}

interface Subject {
  index: SnapshotIndex;
  stage: Stage;
  freight: FreightWithStatus;
  /** The freight that a user promotes, and whose obstacles they accept. */
  promoted?: FreightWithStatus;
}

type Rule = (subject: Subject) => Omit<PolicyObstacle, 'kind'> | undefined;

const GAP_ACTIONS: Record<UpstreamGap, ActionKind> = {
  idle: 'runFirst',
  starting: 'awaitFirstRun',
  failing: 'fixFirstRun',
  unwatched: 'watchUpstream',
  oldPods: 'updateUpstream',
};

const needsUser = (message: string | false | undefined) =>
  message ? { message, action: 'promote' as const } : undefined;

/** The first rule that applies decides. */
const RULES = {
  adopted({ index, stage, freight }) {
    const current = index.currentFreight(stage.name, freight.origin);
    return needsUser(
      current &&
        isAdoptedIn(stage.name, current) &&
        compareFreight(current, freight) < 0 &&
        `${displayVersion(freight)} needs a manual promotion: it is older than the adopted version.`,
    );
  },
  objection({ index: { snapshot }, stage, freight, promoted }) {
    const known = promoted ? objectionsTo(snapshot, stage, promoted) : [];
    const objection = objectionsTo(snapshot, stage, freight).find(
      ({ kind }) =>
        EFFECTS[kind].policy === 'manual' &&
        !known.some(it => it.kind === kind),
    );
    return (
      objection && {
        message: describeObjection(freight, objection),
        action: 'promoteAnyway',
      }
    );
  },
  splitImages({ index, freight, promoted }) {
    const split =
      freight.id !== promoted?.id && describeSplitImages(index, freight);
    return split
      ? {
          message: `${displayVersion(freight)} may be half of a release. ${split}`,
          action: 'awaitImage',
          isWait: true,
        }
      : undefined;
  },
  tooLarge: ({ index, stage, freight, promoted }) =>
    needsUser(whyOverChangeLimit(index.snapshot, stage, freight, promoted)),
  // A user's promotion replaces what git has, which ends this obstacle for all versions.
  order({ index: { snapshot }, stage, freight, promoted }) {
    const message = !promoted && whyBehindGit(snapshot, stage, freight);
    return message && describeNewerInGit(snapshot, stage, freight)
      ? { message, action: 'promoteAnyway' }
      : needsUser(message);
  },
  noEvidence({ index, stage, freight, promoted }) {
    const found = findUpstreamGap(index, stage, freight);
    return found && !(promoted && findUpstreamGap(index, stage, promoted))
      ? {
          message: `${displayVersion(freight)} ${found.predicate}.`,
          action: GAP_ACTIONS[found.gap],
          isWait: true,
        }
      : undefined;
  },
} satisfies Record<string, Rule>;

/**
 * Finds why a policy leaves freight to a user, although it may be available.
 *
 * @param promoted - freight that a user promotes. An obstacle that it has too is
 * accepted, so that the promotion does not count as overruling the policy.
 */
export function findPolicyObstacle(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  promoted?: Freight,
): PolicyObstacle | undefined {
  const index = snapshotIndex(snapshot);
  const subject = {
    index,
    stage,
    freight,
    promoted: promoted && index.freight(promoted.id),
  };
  for (const [kind, rule] of Object.entries<Rule>(RULES)) {
    const found = rule(subject);
    if (found) {
      return { kind: kind as PolicyObstacle['kind'], ...found };
    }
  }
  return undefined;
}
