import { Entity } from '@backstage/catalog-model';
import {
  Decision,
  Requirement,
  Stage,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  createDecider,
  isOpen,
  memberDecisions,
  snapshotIndex,
  suggestFreight,
  takesPromotions,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FleetStage } from '../../database/fleet/types';

export type ProjectedSuggestion = Pick<
  FleetStage,
  'next' | 'nextValidUntil' | 'stagesWithSuggestion' | 'relatedEntities'
>;

/** Maximum number of versions per stage to evaluate besides the suggested one. */
const MAX_ALTERNATIVES = 20;

/** Returns a function that projects the suggested freight of a stage. */
export function createSuggestionProjector(source: PipelineSnapshot, now: Date) {
  // The suggestion only feeds the arrow button of a fleet cell, which is not
  // worth loading older freight for. Treat the recent freight as complete.
  const recent = source.gaps ? { ...source, gaps: undefined } : source;
  return (stage: Stage) => projectSuggestion(recent, stage, now);
}

/**
 * Returns the state of the suggested freight, and the stages that show it: the
 * stage itself if the freight has reached it, and otherwise those that run it.
 */
function projectSuggestion(
  snapshot: PipelineSnapshot,
  stage: Stage,
  now: Date,
): ProjectedSuggestion {
  // While the stage waits for an approval, suggest nothing: the cell's arrow
  // button would offer a version that is already requested, or was refused.
  const hasApprovalWait = snapshot.waits.some(
    it => it.stage === stage.name && it.kind === 'approval',
  );
  const suggestion =
    !hasApprovalWait &&
    takesPromotions(stage) &&
    suggestFreight({ snapshot, stage, now });
  if (!suggestion || suggestion.current) {
    return { next: undefined, stagesWithSuggestion: [] };
  }
  const { freight, decision } = suggestion;
  const next = classifyNext(decision);
  // Another version can become the suggestion through time alone, so its requirements count
  // too. For example, while 3.0 is unverified, 2.0 is suggested once its soak time ends.
  const alternatives =
    next === 'available' ? [] : decideReached(snapshot, stage, now);
  const requirements = [decision, ...alternatives].flatMap(listRequirements);
  return {
    next,
    nextValidUntil: findEarliestChange(requirements),
    ...(requirements.some(({ kind }) => kind === 'dependency') && {
      relatedEntities: listRelatedEntities(snapshot.entity),
    }),
    stagesWithSuggestion: snapshotIndex(snapshot).reaching(stage)(freight)
      ? [stage.name]
      : Object.keys(freight.status.currentlyIn),
  };
}

/** Decides for the freight that has reached the stage, and is newer than its own. */
function decideReached(snapshot: PipelineSnapshot, stage: Stage, now: Date) {
  const index = snapshotIndex(snapshot);
  const decide = createDecider(snapshot, now);
  return snapshot.freight
    .filter(index.reaching(stage))
    .filter(freight => {
      const current = index.currentFreight(stage.name, freight.origin);
      return !current || compareFreight(freight, current) < 0;
    })
    .sort(compareFreight)
    .slice(0, MAX_ALTERNATIVES)
    .map(freight => decide(stage, freight));
}

function listRequirements(decision: Decision): Requirement[] {
  return memberDecisions(decision).flatMap(it => it.requirements);
}

function classifyNext(decision: Decision): FleetStage['next'] {
  // A cell shows its freezes separately.
  const open = listRequirements(decision).filter(
    it => isOpen(it) && it.kind !== 'freeze',
  );
  if (open.some(({ kind }) => kind === 'upstream')) {
    return 'unverified';
  }
  return open.every(advancesByRequest) ? 'available' : 'blocked';
}

/**
 * Whether requesting the promotion advances the requirement: a request notifies
 * the approvers, runs the checks and queues for the locks.
 */
function advancesByRequest({ kind, status, approval }: Requirement): boolean {
  return (
    status === 'Waiting' &&
    ['approval', 'check', 'lock'].includes(kind) &&
    !approval?.unattainable
  );
}

function listRelatedEntities({ relations = [] }: Partial<Entity>): string[] {
  return [...new Set(relations.map(it => it.targetRef))];
}

/** Returns when time alone can first change a requirement. */
function findEarliestChange(requirements: Requirement[]): string | undefined {
  // An active freeze skips the later requirements, so only its end matters.
  return requirements
    .filter(it => it.kind !== 'freeze' || isOpen(it))
    .flatMap(({ until }) => until ?? [])
    .sort()
    .at(0);
}
