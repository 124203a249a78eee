import {
  CheckAnswer,
  copyDestinations,
  gateContext,
  PipelineSnapshot,
  templateSecrets,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import {
  completedCheck,
  CheckRequest,
  CheckQuery,
  CheckReply,
  findCheckQuery,
  unreachableCheck,
} from '../../planner/pass/checks';
import { withChecks } from '../../planner/pass/state/facts';
import {
  changePipeline,
  readSnapshotIfDeclared,
} from '../../engine/changePipeline';
import { stagesOf } from '../../outbound';
import { messageOf } from '../../lib/messageOf';
import { QueryContext, querySource } from '../sources/querySource';
import { PipelineAccess } from '../../engine/PipelineAccess';

export interface CheckContext extends QueryContext {
  access: PipelineAccess;
}

/** Maximum size of a stored response, in characters of JSON. */
const MAX_RESPONSE_LENGTH = 64 * 1024;

/**
 * Queries the source of a `check` gate, and stores the response or the error.
 * Skips a check that has since been answered or requested again, and discards
 * the response if the gate has changed.
 */
export async function runCheck(
  context: CheckContext,
  pipelineId: string,
  checkRequest: CheckRequest,
): Promise<void> {
  const { access } = context;
  const snapshot = await readSnapshotIfDeclared(access, pipelineId, {
    partial: true,
  });
  const query = snapshot && findCheckQuery(snapshot, checkRequest);
  if (
    !query ||
    access.now().getTime() + query.check.timeout >
      Date.parse(checkRequest.askAgainAt)
  ) {
    // Too late: another replica may repeat the request before this one
    // finishes.
    return;
  }
  const outcome = await queryCheck(context, snapshot, query);
  await changePipeline(access, pipelineId, (fresh, now) => {
    const pending = findCheckQuery(fresh, checkRequest);
    if (!pending) {
      return { result: undefined };
    }
    const check: CheckAnswer =
      'error' in outcome
        ? unreachableCheck(pending, outcome.error, now)
        : completedCheck(pending, outcome.reply, now);
    return { next: withChecks(fresh, [check]), result: undefined };
  });
}

async function queryCheck(
  context: CheckContext,
  snapshot: PipelineSnapshot,
  { stage, freight, check }: CheckQuery,
): Promise<{ reply: CheckReply } | { error: string }> {
  const { uses, config, timeout } = check;
  const now = context.access.now().getTime();
  try {
    const all = stagesOf(snapshot);
    const { name, description, labels, targets } = stage;
    const result = await querySource(context, {
      uses,
      config,
      timeout,
      variables: gateContext({ snapshot, stage, freight, now }),
      requester: {
        pipeline: all.pipeline,
        entity: snapshot.entity,
        // Secrets come from the stage's own environment and must stay there.
        reachedBy:
          templateSecrets(config).size > 0 ? { ...all, stages: [stage] } : all,
        stage: { name, description, labels, targets },
        freight: [freight],
        candidate: freight,
        copies: snapshot.pipeline.stages.flatMap(it =>
          copyDestinations(snapshot, it),
        ),
      },
    });
    return 'error' in result ? result : { reply: replyOf(result.report) };
  } catch (error) {
    return { error: withoutBackticks(messageOf(error)) };
  }
}

/** @throws Error if the response is too large to store */
function replyOf({
  response,
  deployment: _deployment,
  provisional: _provisional,
  ...fields
}: ConditionReport): CheckReply {
  if (response === undefined) {
    return fields;
  }
  const json = JSON.stringify(response);
  if (json.length > MAX_RESPONSE_LENGTH) {
    throw new Error(
      `The response exceeds the limit of ${
        MAX_RESPONSE_LENGTH / 1024
      } KiB. Request less data.`,
    );
  }
  return { ...fields, response: JSON.parse(json) };
}
