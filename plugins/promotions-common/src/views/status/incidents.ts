import { healthTypes } from '../../execution/lifecycle/health';
import { Condition, PipelineSnapshot, Stage } from '../../model';
import { compareInstants } from '../../lib/time/instant';
import { finalStages } from '../delivery/finalStages';
import { promotionSituation } from './situationOf';
import { StageFacts, unhealthyCondition } from './stageState';
import { outsideChangeIn } from './unpromoted';
import { driftCause, driftedTargets, isUndoneOnTarget } from './drift';
import { versionIn } from '../../versions';

/** A problem of a stage, or of a release in progress, that users must hear of. */
export interface Incident {
  stage: string;
  kind: 'unhealthy' | 'drifted' | 'releaseUnhealthy' | 'releaseStalled';
  /** IDs of the release's freight, or else of the stage's current freight. */
  freight: string[];
  cause?: string;
  /** `key` is the same for the steps of a release and for its first round. */
  release?: { key: string; promotionId?: string };
}

export interface IncidentChanges {
  /** Can repeat an incident that was not observable for a while. */
  started: Incident[];
  ended: Array<Pick<Incident, 'stage' | 'kind'>>;
}

/** Returns the incidents that a change starts and ends in the stages. */
export function incidentChanges(
  before: PipelineSnapshot,
  after: PipelineSnapshot,
  stages: Stage[],
): IncidentChanges {
  const changes: IncidentChanges = { started: [], ended: [] };
  for (const stage of stages) {
    const [earlier, facts] = [factsOf(before, stage), factsOf(after, stage)];
    const known = incidentsIn(before, stage.name, earlier);
    const isNew = ({ kind, release }: Incident) =>
      !known.some(it => it.kind === kind && it.release?.key === release?.key);
    changes.started.push(
      ...incidentsIn(after, stage.name, facts)
        .filter(isNew)
        // A change in git is reported with its commit.
        .filter(({ kind }) => kind !== 'drifted' || !outsideChangeIn(facts)),
    );
    if (hasRecovered(earlier, facts)) {
      changes.ended.push({ stage: stage.name, kind: 'unhealthy' });
    }
    if (
      driftedTargets(earlier).length > 0 &&
      driftedTargets(facts).length === 0
    ) {
      changes.ended.push({ stage: stage.name, kind: 'drifted' });
    }
  }
  return changes;
}

function incidentsIn(
  snapshot: PipelineSnapshot,
  stage: string,
  facts: StageFacts,
): Incident[] {
  const own = stageIncidents(snapshot, stage, facts);
  // The outage of a final stage is reported once, with or without a release.
  const isKnown =
    own.some(({ kind }) => kind === 'unhealthy') &&
    finalStages(snapshot.pipeline).includes(stage);
  return [
    ...own,
    ...releaseIncidents(snapshot, stage).filter(
      ({ kind }) => kind !== 'releaseUnhealthy' || !isKnown,
    ),
  ];
}

function releaseIncidents(
  { promotions, runs }: PipelineSnapshot,
  stage: string,
): Incident[] {
  const releases = [
    ...promotions
      .filter(it => it.stage === stage && !it.finishedAt)
      .map(it => ({ ...it, promotionId: it.id, round: it.startedAt ? 1 : 0 })),
    ...runs.filter(it => it.stage === stage && it.state === 'Progressing'),
  ];
  return releases.flatMap(({ id, promotionId, round, freight, problem }) =>
    problem
      ? {
          stage,
          kind:
            problem.kind === 'stalled' ? 'releaseStalled' : 'releaseUnhealthy',
          freight: [freight].flat(),
          cause: [problem.message, problem.advice].filter(Boolean).join(' '),
          release: { key: `${promotionId ?? id}/${round}`, promotionId },
        }
      : [],
  );
}

function stageIncidents(
  { freight: known }: PipelineSnapshot,
  stage: string,
  facts: StageFacts,
): Incident[] {
  const { run, current } = facts;
  const about = { stage, freight: current.map(({ freight }) => freight) };
  const isFirstRun = run?.state === 'Progressing' && !run.firstSucceededAt;
  if (current.length === 0 || (isFirstRun && !isUndoneOnTarget(facts))) {
    return [];
  }
  const incidents: Incident[] = [];
  const health = unhealthyCondition(facts);
  if (health && !isFirstRun && !isPartOfRelease(health, facts)) {
    const cause = health.message ?? health.reason;
    incidents.push({ ...about, kind: 'unhealthy', cause });
  }
  const cause = driftCause(facts, id => versionIn({ freight: known }, id));
  if (cause && !isRollingOut(facts)) {
    incidents.push({ ...about, kind: 'drifted', cause });
  }
  return incidents;
}

function isRollingOut(facts: StageFacts): boolean {
  return (
    facts.promotion !== undefined &&
    promotionSituation(facts)?.name !== 'waitingForMerge'
  );
}

/** A rollout can fail a health check briefly, and a failed run is reported itself. */
function isPartOfRelease(health: Condition, facts: StageFacts): boolean {
  const { promotion, run } = facts;
  const failedAfter = (at = health.lastTransitionAt) =>
    compareInstants(health.lastTransitionAt, at) > 0;
  return (
    (isRollingOut(facts) && failedAfter(promotion?.startedAt)) ||
    (run?.state === 'Failed' && !failedAfter(run.finishedAt))
  );
}

/** A check that expires to `Unknown` has not recovered. */
function hasRecovered(before: StageFacts, after: StageFacts): boolean {
  const wasNotPassing = ({ type, target }: Condition) =>
    before.conditions.some(
      it => it.type === type && it.target === target && it.status !== 'True',
    );
  return (
    !unhealthyCondition(after) &&
    after.conditions.some(
      it =>
        it.status === 'True' &&
        after.healthy?.includes(it.type) &&
        wasNotPassing(it),
    )
  );
}

function factsOf(snapshot: PipelineSnapshot, stage: Stage): StageFacts {
  const inStage = <T extends { stage: string }>(items: T[] = []) =>
    items.filter(item => item.stage === stage.name);
  const current = inStage(snapshot.current);
  return {
    controlFlow: false,
    current,
    healthy: healthTypes(
      stage,
      current.flatMap(({ healthChecks = [] }) => healthChecks),
    ),
    conditions: inStage(snapshot.conditions),
    desired: inStage(snapshot.desiredStates),
    promotion: inStage(snapshot.promotions).find(it => it.phase === 'Running'),
    lastPromotion: inStage(snapshot.promotions)
      .filter(it => it.phase === 'Succeeded')
      .sort((a, b) => compareInstants(a.createdAt, b.createdAt))
      .at(-1),
    run: inStage(snapshot.runs)
      .sort((a, b) => compareInstants(a.startedAt, b.startedAt))
      .at(-1),
    targets: stage.targets.map(target => ({
      ...target,
      state: inStage(snapshot.targets).find(it => it.target === target.name),
    })),
  };
}
