import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  FailedAttempt,
  PipelineSnapshot,
  planRetry,
  RetryPlan,
} from '@promotions/backstage-plugin-promotions-common/engine';
import type { PipelineAccess } from './changePipeline';
import { readFacts, withPinnedInputs } from './work/facts';
import { ofPromotion } from './work/work';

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
 */
export async function withRetriesRechecked<S extends PipelineSnapshot>(
  access: Access,
  before: PipelineSnapshot,
  after: S,
  now: Date,
): Promise<S> {
  const starting = after.promotions.filter(
    ({ id, phase, retryStart }) =>
      retryStart?.continuesAt &&
      phase === 'Running' &&
      before.promotions.some(old => old.id === id && old.phase === 'Pending'),
  );
  let next = after;
  for (const retry of starting) {
    const { start, reuse } = await currentRetryPlan(access, after, retry, now);
    if (!reuse) {
      const promotions = next.promotions.map(promotion =>
        promotion === retry ? { ...retry, retryStart: start } : promotion,
      );
      next = { ...next, promotions };
    }
  }
  return next;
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
