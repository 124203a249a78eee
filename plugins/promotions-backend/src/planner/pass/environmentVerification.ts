import {
  evaluateRun,
  hasPassed,
  own,
  PipelineSnapshot,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Stage,
  StageRun,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { PassContext } from './context';
import { hasReachedEnvironment } from './reachedEnvironment';
import { Verified } from './state/stays';

/**
 * Returns the environment for which a verification counts. In a generated pipeline
 * there is none, so that its history never meets a mandatory requirement.
 */
export function findVerifiedEnvironment(
  { pipeline }: PipelineSnapshot,
  { environment }: Stage | StageRun,
): string | undefined {
  return pipeline.generated ? undefined : environment;
}

/**
 * Verifies an external release for its environment, if it was verified for none and
 * still runs there in good health. Users cannot promote it again, so it could otherwise
 * never meet `verifiedIn` after a team adopts a generated pipeline. The soak time starts now.
 */
export function planLateVerification(
  { snapshot, now }: PassContext,
  { freight, external, healthChecks }: CurrentFreight,
  {
    stage,
    run,
    targets,
  }: { stage: Stage; run?: StageRun; targets: TargetState[] },
): Verified[] {
  const environment = findVerifiedEnvironment(snapshot, stage);
  if (!external || !environment || run?.state !== 'Succeeded') {
    return [];
  }
  const status = snapshotIndex(snapshot).freight(freight)?.status;
  const stored = status && own(status.verifiedIn, stage.name);
  if (
    !stored ||
    stored.environment ||
    !hasReachedEnvironment(snapshot, { ...run, environment })
  ) {
    return [];
  }
  const { deploy } = evaluateRun({
    run: { ...run, state: 'Progressing', deploy: 'Pending' },
    stage,
    targets,
    conditions: snapshot.conditions,
    healthChecks,
    tasks: [],
    now,
  }).run;
  const verified = { stage: stage.name, freight, at: now.toISOString() };
  return hasPassed(deploy)
    ? [{ ...verified, environment, deployed: true, external: true }]
    : [];
}
