import {
  hasPassed,
  Failure,
  listFailures,
  listReleases,
  readStageRecords,
  Release,
  StageRecords,
  isOfOtherWorkload,
  PipelineSnapshot,
  stallOf,
  readServing,
  areNewPodsFailing,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Promotion,
  Stage,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { DeploymentProgress, progressOf } from './record';

/** One version of a release, as the delivery metrics see it. */
export interface ReleasedVersion {
  /** Identifies it among the versions of two snapshots. */
  key: string;
  stage: string;
  freight: string;
  environment?: string;
  at: string;
  /** Absent if another tool has deployed it. */
  promotionId?: string;
  promotion?: Promotion;
  /** Absent unless the steps have succeeded. */
  run?: StageRun;
  progress: DeploymentProgress;
  /** Whether it has reached a target, or has failed on its way there. */
  isDeployment: boolean;
}

/** Lists the versions of all runs, and of the promotions that have changed a stage but have no run. */
export function listReleasedVersions(
  snapshot: PipelineSnapshot,
): ReleasedVersion[] {
  return snapshot.pipeline.stages.flatMap(stage => {
    const records = readUnfinished(snapshot, stage);
    const releases = records ? listReleases(records) : [];
    const assess = (freight: string[], release?: Release, run?: StageRun) => {
      const recorded = run ? progressOf(run) : { live: false, verified: false };
      const progress = { ...recorded };
      if (records && release && !recorded.failure && !recorded.verified) {
        Object.assign(progress, assessFailure(records, release));
      }
      const isDeployment =
        progress.live ||
        progress.failure !== undefined ||
        (records !== undefined && hasReached(records, freight, run));
      return { stage: stage.name, progress, isDeployment };
    };
    const ofRuns = snapshot.runs
      .filter(run => run.stage === stage.name)
      .map(run => {
        const { id, freight, environment, promotionId, startedAt } = run;
        const release = records?.runs.includes(run)
          ? releases.find(it => it.run && it.subject.freight.includes(freight))
          : undefined;
        return {
          ...assess(release?.subject.freight ?? [freight], release, run),
          key: id,
          freight,
          environment,
          promotionId,
          run,
          at: startedAt,
          promotion: snapshot.promotions.find(it => it.id === promotionId),
        };
      });
    const ofPromotions = releases.flatMap(release => {
      const { promotion, landing, run } = release;
      if (run || !promotion || !landing) {
        return [];
      }
      const { id: promotionId, environment } = promotion;
      // Omit the stage's current freight, which is already listed with its own run.
      const members = promotion.freight.filter(
        id => !records!.current.some(it => it.freight === id),
      );
      return members.map(freight => ({
        ...assess(members, release),
        freight,
        environment,
        promotionId,
        promotion,
        at: landing.at,
        key: `${promotionId}/${freight}`,
      }));
    });
    return [...ofRuns, ...ofPromotions];
  });
}

/** Returns nothing for a stage at rest, whose runs have recorded all that matters. */
function readUnfinished(snapshot: PipelineSnapshot, stage: Stage) {
  const isUnfinished =
    snapshot.runs.some(
      it => it.stage === stage.name && it.state === 'Progressing',
    ) ||
    snapshot.promotions.some(
      it =>
        it.stage === stage.name && (it.phase === 'Running' || it.desiredState),
    );
  return isUnfinished ? readStageRecords(snapshot, stage) : undefined;
}

/**
 * Whether a target has been given any of the freight. The workloads decide if
 * they are known, then the deployment tool, and without targets the steps.
 */
function hasReached(records: StageRecords, freight: string[], run?: StageRun) {
  return readServing(records).facts.some(
    ({ target, serving, given, report }) => {
      if (!serving && target === undefined) {
        return run !== undefined;
      }
      const started = !serving && report?.phase === 'Started' && report.freight;
      return freight.some(id => id === started || given?.freight.includes(id));
    },
  );
}

/**
 * Finds the failure that a stage shows for an unverified release before its run
 * records one. The run waits for the grace period, and a promotion whose sync
 * fails has no run at all.
 */
function assessFailure(
  records: StageRecords,
  release: Release,
): Pick<DeploymentProgress, 'failure' | 'isFailing'> {
  const { run, subject, problem, isRerun } = release;
  if (run && (run.state !== 'Progressing' || isRerun)) {
    return {};
  }
  const workloads = readServing(records)
    .facts.flatMap(it => it.workloads)
    .filter(it => subject.freight.includes(it.version.freight ?? ''));
  const failures = listFailures(records).filter(
    it => it.release === release && !isOfOtherWorkload(it),
  );
  const ofHealth = failures.filter(
    it =>
      it.cause !== 'promotion' &&
      !it.isOlder &&
      hasReached(records, subject.freight, run),
  );
  const isUnhealthy = ofHealth.some(it => it.state === 'failed');
  const isStarting = !hasPassed(run?.deploy ?? 'Pending');
  const hasFailed =
    failures.some(isFailedRollout) ||
    workloads.some(it => it.state === 'failed') ||
    (isUnhealthy && (!isStarting || problem?.kind === 'unhealthy')) ||
    (stallOf(problem) && ofHealth.some(it => it.state === 'notReady'));
  if (hasFailed) {
    return { failure: 'deployment' };
  }
  return isStarting && (isUnhealthy || workloads.some(areNewPodsFailing))
    ? { isFailing: true }
    : {};
}

/** Whether the promotion has ended because the deployment tool could not deploy it. */
function isFailedRollout({ cause, state, triggers }: Failure): boolean {
  return (
    cause === 'promotion' &&
    state === 'failed' &&
    triggers.includes('deployment')
  );
}
