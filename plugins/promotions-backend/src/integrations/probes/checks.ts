import {
  answeredCheck,
  CheckAnswer,
  CheckAsk,
  CheckQuestion,
  CheckReply,
  findQuestion,
  gateContext,
  PipelineSnapshot,
  templateSecrets,
  unansweredCheck,
  withChecks,
  withoutMarks,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import {
  changePipeline,
  PipelineAccess,
  readSnapshotIfDeclared,
} from '../../engine/changePipeline';
import { stagesOf } from '../../outbound';
import { messageOf } from '../../lib/messageOf';
import { AskContext, askSource } from '../watcher/askSource';

export interface CheckContext extends AskContext {
  access: PipelineAccess;
}

/** Maximum size of a stored response, in characters of JSON. */
const MAX_RESPONSE = 64 * 1024;

/**
 * Queries the source of a `check` gate, and stores the response or the error.
 * Skips a check that has since been answered or requested again, and discards
 * the response if the gate has changed.
 */
export async function askCheck(
  context: CheckContext,
  pipelineId: string,
  ask: CheckAsk,
): Promise<void> {
  const { access } = context;
  const snapshot = await readSnapshotIfDeclared(access, pipelineId);
  const question = snapshot && findQuestion(snapshot, ask);
  if (
    !question ||
    access.now().getTime() + question.check.timeout > Date.parse(ask.askAgainAt)
  ) {
    // Too late: another replica may repeat the request before this one
    // finishes.
    return;
  }
  const heard = await hear(context, snapshot, question);
  await changePipeline(access, pipelineId, (fresh, now) => {
    const still = findQuestion(fresh, ask);
    if (!still) {
      return { result: undefined };
    }
    const check: CheckAnswer =
      'error' in heard
        ? unansweredCheck(still, heard.error, now)
        : answeredCheck(still, heard.reply, now);
    return { next: withChecks(fresh, [check]), result: undefined };
  });
}

async function hear(
  context: CheckContext,
  snapshot: PipelineSnapshot,
  { stage, freight, check }: CheckQuestion,
): Promise<{ reply: CheckReply } | { error: string }> {
  const { uses, config, timeout } = check;
  const now = context.access.now().getTime();
  try {
    const all = stagesOf(snapshot);
    const { name, description, labels, targets } = stage;
    const asked = await askSource(context, {
      uses,
      config,
      timeout,
      variables: gateContext({ snapshot, stage, freight, now }),
      asker: {
        pipeline: all.pipeline,
        entity: snapshot.entity,
        // Secrets come from the stage's own environment and must stay there.
        reachedBy:
          templateSecrets(config).size > 0 ? { ...all, stages: [stage] } : all,
        stage: { name, description, labels, targets },
        freight: [freight],
        candidate: freight,
      },
    });
    return 'error' in asked ? asked : { reply: replyOf(asked.report) };
  } catch (error) {
    return { error: withoutMarks(messageOf(error)) };
  }
}

/** @throws Error if the response is too large to store */
function replyOf({
  response,
  deployment: _deployment,
  provisional: _provisional,
  ...words
}: ConditionReport): CheckReply {
  if (response === undefined) {
    return words;
  }
  const json = JSON.stringify(response);
  if (json.length > MAX_RESPONSE) {
    throw new Error(
      `The response exceeds the limit of ${
        MAX_RESPONSE / 1024
      } KiB. Request less data.`,
    );
  }
  return { ...words, response: JSON.parse(json) };
}
