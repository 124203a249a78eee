import {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { toInstant } from '../../lib/time/instant';
import { requesterOf } from './approvals';
import { FreightEvaluator, stageEvaluators } from './evaluate';
import { hideStages } from './hideStages';
import { listNotes } from './notes';
import { eligibleAt, nextChange, verdictOf } from './instants';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { overwrittenChange } from '../desired/outsideChanges';
import { describeSetup, isSetupProblem } from '../gates/setup';
import { objectionsTo, toWarnings } from '../objections';

/** Makes decisions for one snapshot at one time. */
export type Decider = (
  stage: Stage,
  freight: FreightWithStatus,
  /**
   * Entity ref of the requester, whose own approval may not count. Defaults to
   * the requester of the pending promotion, then to the actor.
   */
  requestedBy?: string,
) => Decision;

/**
 * Decides whether freight can be promoted to a stage now. The UI, the API,
 * policies and the start of a promotion all use this decision.
 *
 * For many decisions on one snapshot, use {@link createDecider}.
 */
export function decide(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  freight: FreightWithStatus;
  now: Date;
  /** Entity ref of the user who would request the promotion. Optional. */
  actor?: string;
}): Decision {
  const { snapshot, stage, freight, now, actor } = options;
  return createDecider(snapshot, now, { actor })(stage, freight);
}

/**
 * Creates a function that decides for many freight and stages of one snapshot.
 * Lookups are cached, so do not mutate the snapshot or the decisions.
 */
export function createDecider(
  snapshot: PipelineSnapshot,
  now: Date,
  options: {
    actor?: string;
    /** Names of stages to hide from the caller. */
    hidden?: ReadonlySet<string>;
  } = {},
): Decider {
  const { hidden } = options;
  const index = snapshotIndex(snapshot);
  const at = now.getTime();
  const atInstant = toInstant(at);
  return (stage, freight, requestedBy) => {
    const evaluator = freightEvaluator(
      index,
      stage,
      freight,
      requestedBy,
      options.actor,
    );
    const requirements = evaluator.requirementsAt(at, 'full');
    const verdict = verdictOf(requirements);
    const overwrites = overwrittenChange(snapshot, stage, freight);
    const warnings = toWarnings(objectionsTo(snapshot, stage, freight));
    const notes = listNotes(index, stage, freight);
    const setupWarning = describeSetup(snapshot, stage);
    const decision: Decision = {
      stage: stage.name,
      freight: freight.id,
      at: atInstant,
      verdict,
      requirements,
      ...(warnings.length > 0 && { warnings }),
      ...(notes.length > 0 && { notes }),
      ...(overwrites !== undefined && { overwrites }),
      ...(setupWarning &&
        !requirements.some(isSetupProblem) && { setupWarning }),
      nextChangeAt: nextChange(requirements),
      eligibleAt:
        verdict === 'Eligible'
          ? null
          : eligibleAt(
              requirements,
              instant => evaluator.requirementsAt(instant, 'probe'),
              instant => evaluator.sharedMetFrom(instant),
            ),
    };
    return hidden && hidden.size > 0
      ? hideStages(
          decision,
          ({ pipelineId, stage: name }) =>
            pipelineId === undefined && hidden.has(name),
        )
      : decision;
  };
}

/** Creates a fast check for whether the verdict would be Eligible. */
export function createEligibility(
  snapshot: PipelineSnapshot,
  now: Date,
  options: { actor?: string } = {},
): (stage: Stage, freight: FreightWithStatus) => boolean {
  const index = snapshotIndex(snapshot);
  const at = now.getTime();
  const reaching = new Map<Stage, ReturnType<SnapshotIndex['reaching']>>();
  const mayReach = (stage: Stage, freight: FreightWithStatus) => {
    const reaches = reaching.get(stage) ?? index.reaching(stage);
    reaching.set(stage, reaches);
    return reaches(freight);
  };
  return (stage, freight) =>
    mayReach(stage, freight) &&
    freightEvaluator(
      index,
      stage,
      freight,
      undefined,
      options.actor,
    ).isEligibleAt(at);
}

function freightEvaluator(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  requestedBy: string | undefined,
  actor: string | undefined,
): FreightEvaluator {
  const forStage = stageEvaluators(index, stage, freight);
  const requester = forStage.needsRequester
    ? (requestedBy ??
      requesterOf(index.snapshot, stage.name, freight.id) ??
      actor)
    : undefined;
  return new FreightEvaluator(forStage, freight, requester);
}
