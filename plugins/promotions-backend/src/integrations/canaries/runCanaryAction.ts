import {
  ConflictError,
  isError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  BoardCanary,
  CanaryActionRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  CanaryAction,
  canaryPosition,
  findLatestRelease,
  fleetEnvironment,
  freightVersions,
  readStageRecords,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { CanaryActions } from '@promotions/backstage-plugin-promotions-node/internal';
import { appendTimeline } from '../../planner/pass/state/appended';
import { listBoardCanaries } from '../../planner/pass/canaries';
import { Actor } from '../../engine/callers';
import { changePipeline, queryPipeline } from '../../engine/changePipeline';
import {
  assertActive,
  assertNotExternal,
  findFreight,
  findPermittedStage,
} from '../../engine/lookup';
import { messageOf } from '../../lib/messageOf';
import { withTimeoutMessage } from '../../lib/timeout';
import { Outbounds, stagesOf } from '../../outbound/createOutbounds';
import { selectCanary } from './selectCanary';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

const TIMEOUT_MS = 30_000;

export interface CanaryServices {
  access: PipelineAccess;
  outboundFor: Outbounds['outboundFor'];
  probeStage(pipelineId: string, stage: string): Promise<void>;
}

export interface CanaryCall {
  pipelineId: string;
  stage: string;
  /** `freight` is an ID. */
  request: CanaryActionRequest;
  actor: Actor;
}

/**
 * Passes a user's decision on to an Argo Rollout. Argo CD does not check which step
 * the Rollout is at, so a duplicate request could advance it twice. The row in the
 * change log therefore also serves as a claim that lets only one request through.
 */
export async function runCanaryAction(
  { access, outboundFor, probeStage }: CanaryServices,
  call: CanaryCall,
): Promise<void> {
  const { pipelineId, request, actor } = call;
  const { store, registry } = access;
  const { action } = request;
  const plan = await queryPipeline(access, pipelineId, snapshot =>
    planAction(snapshot, call, access.now()),
  );
  const source: Partial<CanaryActions> | undefined =
    registry.conditionSources.get('argocd') as object | undefined;
  if (!plan || !source?.runCanaryAction) {
    throw new ConflictError(
      'The Kubernetes module of Promotions is not installed. Use Argo CD instead.',
    );
  }
  const { canary, stage, pipeline, entry } = plan;
  let claim: string | undefined;
  const beforeEffect = async () => {
    claim = await store.claimCanaryAction(
      { ...entry, actor: actor.ref, at: access.now().toISOString() },
      { key: canaryPosition(canary), expiresAfterMs: 2 * TIMEOUT_MS },
    );
    if (!claim) {
      throw new ConflictError(
        'This action is already running or has finished.',
      );
    }
  };
  try {
    await withTimeoutMessage(
      TIMEOUT_MS,
      'Argo CD did not respond in time. Check the Rollout before you try again.',
      signal =>
        source.runCanaryAction!({
          pipeline,
          stage,
          canary,
          action,
          signal,
          beforeEffect,
          outbound: outboundFor(plan.entity, {
            for: { pipeline, stages: [stage] },
          }),
        }),
    );
  } catch (error) {
    if (claim) {
      await store.finishCanaryAction(claim, messageOf(error));
    }
    const isRefused =
      isTerminal(error) || (isError(error) && error.name === 'ConflictError');
    throw new (isRefused ? ConflictError : ServiceUnavailableError)(
      messageOf(error),
    );
  } finally {
    void probeStage(pipelineId, stage.name);
  }
  await store.finishCanaryAction(claim!);
  await changePipeline(access, pipelineId, (snapshot, now) => ({
    next: appendTimeline(snapshot, {
      at: now.toISOString(),
      kind: 'rollout.advanced',
      actor: actor.ref,
      stage: stage.name,
      freight: request.freight,
      promotionId: entry.promotionId,
      message: `${describeAction(action, canary)} in ${stage.name}.`,
      data: { action, application: canary.application, name: canary.name },
    }),
    result: undefined,
  }));
}

function planAction(snapshot: EngineSnapshot, call: CanaryCall, now: Date) {
  const { pipelineId, request, actor } = call;
  const stage = findPermittedStage(snapshot, call.stage, actor);
  assertActive(snapshot);
  assertNotExternal(stage);
  const canary = selectCanary(
    listBoardCanaries({ snapshot, stage, now }),
    request,
  );
  const { origin } = findFreight(snapshot, request.freight);
  const release = findLatestRelease(readStageRecords(snapshot, stage), origin);
  return {
    stage,
    canary,
    pipeline: stagesOf(snapshot).pipeline,
    entity: snapshot.entity,
    entry: {
      pipelineId,
      promotionId: release?.subject.promotionId,
      stage: stage.name,
      environments: [fleetEnvironment(stage)],
      canaryAction: request.action,
      name: describeAction(request.action, canary),
      versions: freightVersions(
        snapshot.freight.filter(({ id }) => canary.freight?.includes(id)),
      ),
    },
  };
}

function describeAction(action: CanaryAction, canary: BoardCanary): string {
  const { name, application, step } = canary;
  const rollout = `Rollout ${name} of ${application}`;
  return {
    continue: `Continued ${rollout}${step ? ` at step ${step}` : ''}`,
    retry: `Retried ${rollout}`,
    finish: `Finished the rollback of ${rollout}`,
  }[action];
}
