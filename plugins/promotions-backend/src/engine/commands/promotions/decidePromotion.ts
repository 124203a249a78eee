import {
  CreatePromotionResponse,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decideTogether,
  isRetryable,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  assertTakesPromotions,
  findMembers,
  findPermittedStage,
} from '../../lookup';
import { PipelineEdit } from '../../planChange';
import { addPromotion } from './addPromotion';
import { findOpenPromotion, findRepeated, toTarget } from './existingPromotion';
import { joinPromotion } from './joinPromotion';
import { respond } from './respond';
import { assertRetryable } from './retries';
import { ResolvedSubmission, Submission } from './submission';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

type RequestCase =
  /** The request has been made before, or has been fulfilled since the caller read the stage. */
  | { kind: 'repetition'; promotion: Promotion }
  /** A promotion of the same freight to the same stage is pending or running. */
  | { kind: 'join'; promotion: Promotion }
  | { kind: 'new' };

/** Computes the change that a request causes, without storing it. */
export async function decidePromotion(
  access: PipelineAccess,
  before: EngineSnapshot,
  submitted: Submission,
  now: Date,
): Promise<PipelineEdit<CreatePromotionResponse>> {
  const submission = resolve(access, before, submitted, now);
  const found = await findCase(submission);
  const { goal } = submission.intent;
  // Only a promotion that has failed can be retried, whatever else is open.
  if (goal.kind === 'retry' && !isRetryable(goal.failed)) {
    assertRetryable(before, goal.failed);
  }
  switch (found.kind) {
    case 'repetition':
      return repeatPromotion(submission, found.promotion);
    case 'join':
      return joinPromotion(submission, found.promotion);
    default:
      return addPromotion(submission);
  }
}

/** @throws InputError for an unknown stage or freight */
function resolve(
  access: PipelineAccess,
  stored: EngineSnapshot,
  { intent, actor, callerKey }: Submission,
  now: Date,
): ResolvedSubmission {
  const stage = findPermittedStage(stored, intent.stage, actor);
  const members = findMembers(stored, stage, intent);
  assertTakesPromotions(stage);
  // Scope the key to the caller, so that callers cannot collide.
  const idempotencyKey =
    callerKey && !intent.dryRun ? `${actor.ref} ${callerKey}` : undefined;
  const { sourceCommits } = intent;
  const freight = members.map(it => it.id);
  const headRequest = { stage: stage.name, freight, sourceCommits };
  const before = sourceCommits ? { ...stored, headRequest } : stored;
  return { access, before, now, intent, actor, stage, members, idempotencyKey };
}

async function findCase(submission: ResolvedSubmission): Promise<RequestCase> {
  const repeated = await findRepeated(submission);
  if (repeated) {
    return { kind: 'repetition', promotion: repeated };
  }
  const open = findOpenPromotion(submission.before, toTarget(submission));
  return open ? { kind: 'join', promotion: open } : { kind: 'new' };
}

/** Returns the earlier promotion. Nothing changes, so no override is created twice. */
function repeatPromotion(submission: ResolvedSubmission, earlier: Promotion) {
  const { before, stage, members, actor, now } = submission;
  const decision = decideTogether({
    snapshot: before,
    stage,
    members,
    now,
    actor: actor.ref,
  });
  return respond(submission, decision, () => ({
    outcome: 'existing',
    promotion: earlier,
    next: before,
  }));
}
