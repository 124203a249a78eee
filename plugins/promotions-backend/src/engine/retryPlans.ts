import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../planner/pass/state/appended';
import {
  FailedAttempt,
  planRetry,
  RetryPlan,
} from '../planner/pass/retry/planRetry';
import { withPromotionUpdates } from '../planner/pass/state/work';
import { endedEntry } from './commands/promotions/endedEntry';
import { readFacts, withPinnedInputs } from './work/facts';
import { ofPromotion } from './work/work';
import { PipelineAccess } from './PipelineAccess';

type Access = Pick<PipelineAccess, 'store' | 'registry'>;

/** Decides where a retry would start if it started now. */
export async function currentRetryPlan(
  { store, registry }: Access,
  snapshot: PipelineSnapshot,
  retry: Promotion,
  now: Date,
): Promise<RetryPlan> {
  return planRetry({
    snapshot,
    retry,
    failed: await lastAttempt(store, retry.retryOf),
    runnerOf: uses => registry.steps.get(uses),
    now,
  });
}

/**
 * Checks the pending retries that a pass has started, because the stage may
 * have changed while they waited. One that can no longer continue is marked to
 * start from the beginning.
 *
 * @returns `refused` if one of them must not start
 */
export async function withRetriesRechecked<S extends PipelineSnapshot>(
  access: Access,
  before: PipelineSnapshot,
  after: S,
  now: Date,
): Promise<{ next: S; refused?: { id: string; message: string } }> {
  const starting = after.promotions.filter(
    ({ id, phase, retryStart }) =>
      retryStart?.continuesAt &&
      phase === 'Running' &&
      before.promotions.some(old => old.id === id && old.phase === 'Pending'),
  );
  let next = after;
  for (const retry of starting) {
    const { start, reuse, refusal } = await currentRetryPlan(
      access,
      after,
      retry,
      now,
    );
    if (refusal) {
      return { next, refused: { id: retry.id, message: refusal } };
    }
    if (!reuse) {
      const promotions = next.promotions.map(promotion =>
        promotion === retry ? { ...retry, retryStart: start } : promotion,
      );
      next = { ...next, promotions };
    }
  }
  return { next };
}

/** Aborts a pending retry. It never starts, so its abort steps do not run. */
export function withRetryRefused<S extends PipelineSnapshot>(
  snapshot: S,
  refused: { id: string; message: string },
  now: Date,
): S {
  const retry = snapshot.promotions.find(({ id }) => id === refused.id)!;
  const at = now.toISOString();
  const end = { phase: 'Aborted' as const, message: refused.message };
  return appendTimeline(
    withPromotionUpdates(snapshot, [
      { id: retry.id, ...end, abortRequestedBy: ENGINE_ACTOR, finishedAt: at },
    ]),
    endedEntry(snapshot, retry, { ...end, actor: ENGINE_ACTOR, at }),
  );
}

/** Skips retries that were aborted before they started. */
async function lastAttempt(
  store: Access['store'],
  id: string | undefined,
): Promise<FailedAttempt | undefined> {
  const stored = id === undefined ? undefined : await store.getPromotion(id);
  if (!stored?.promotion.startedAt) {
    return stored && lastAttempt(store, stored.promotion.retryOf);
  }
  const facts = await readFacts(store, ofPromotion(stored));
  return {
    ...stored,
    facts: facts.pinned && withPinnedInputs(facts),
    isFollowed: await store.hasLaterPromotion(stored.promotion),
  };
}
