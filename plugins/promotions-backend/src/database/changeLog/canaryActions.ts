import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { toMillis } from '../sql/rows';
import { addEntries, digestOf, getEntries, updateEntry } from './entries';
import { namesOf } from './pipelines';
import { lockPipeline } from './work';

type NewAction = Pick<
  ChangeLogEntry,
  | 'at'
  | 'actor'
  | 'name'
  | 'stage'
  | 'environments'
  | 'versions'
  | 'canaryAction'
> & { pipelineId: string; promotionId?: string };

/**
 * Records that an action on a Rollout starts, under the approvals of its release.
 *
 * @param claim - `key` is the same for all requests to end one wait. An attempt
 * without an outcome expires, because its process may have exited.
 * @returns the ID of the entry, or undefined if another attempt has run or is running
 */
export async function claimCanaryAction(
  tx: Knex,
  { pipelineId, promotionId, ...fields }: NewAction,
  claim: { key: string; expiresAfterMs: number },
): Promise<string | undefined> {
  const names = namesOf(await lockPipeline(tx, pipelineId));
  const [release] = await getEntries(tx, promotionId ? [promotionId] : []);
  const { approvals, overrides } = release ?? {};
  for (let attempt = 0; ; attempt++) {
    const id = digestOf(pipelineId, promotionId, claim.key, attempt);
    const [earlier] = await getEntries(tx, [id]);
    if (!earlier) {
      const entry = { ...names, ...fields, id, approvals, overrides };
      await addEntries(tx, [{ ...entry, kind: 'task', outcome: 'Running' }]);
      return id;
    }
    const isRunning =
      earlier.outcome === 'Running' &&
      toMillis(fields.at) - toMillis(earlier.at) < claim.expiresAfterMs;
    if (isRunning || earlier.outcome === 'Succeeded') {
      return undefined;
    }
  }
}

/** @param error - Optional. Why the action failed. */
export async function finishCanaryAction(
  tx: Knex,
  id: string,
  error?: string,
): Promise<void> {
  const [entry] = await getEntries(tx, [id]);
  const outcome = error === undefined ? 'Succeeded' : 'Errored';
  await updateEntry(tx, { ...entry, outcome, message: error });
}
