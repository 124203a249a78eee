import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  Freight,
  UpdateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  ENGINE_ACTOR,
  ByKind,
  TimelineData,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { changeFreight } from '../../planner/pass/state/freight';
import { appendTimeline } from '../../planner/pass/state/appended';
import { WorkRef } from '../../database/Store';
import { changePipeline } from '../changePipeline';
import { freightNamed, withoutStatus } from '../lookup';
import { LeaseRef } from '../work/leaseRef';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/** Identifies the step that causes a change, for the timeline. */
export interface ActingStep {
  pipelineId: string;
  stage: string;
  /** Freight ID. */
  freight: string;
  promotionId?: string;
  /** The work whose pinned inputs the step reads. */
  inputsOf?: WorkRef;
  /** Idempotency key, the same for every attempt. */
  key: string;
  /** Start of the first attempt, in ISO 8601. */
  startedAt: string;
  /** Nothing is written once this lease is lost. */
  holder?: LeaseRef;
  /** Nothing is written once this signal is aborted. */
  signal?: AbortSignal;
}

/** A notification or event from a step, delivered after it is stored. */
export type StepMessage = { message: string } & ByKind<{
  [K in 'step.notified' | 'step.published']: Omit<TimelineData[K], 'key'>;
}>;

/** Timeline entries read per query. */
const PAGE_SIZE = 100;
/** Maximum clock skew between replicas. */
const MAX_CLOCK_SKEW_MS = 15 * 60_000;

/**
 * Updates the alias or metadata of freight on behalf of a step. Idempotent, so
 * that the step can be retried.
 *
 * @param change - receives the current freight
 * @returns the updated freight, and whether it changed
 * @throws ConflictError if other freight has the alias
 * @throws LeaseLostError if the step's worker has lost its lease
 */
export async function changeFreightByStep(
  access: PipelineAccess,
  step: ActingStep,
  change: (
    freight: Freight,
  ) => Pick<UpdateFreightRequest, 'alias' | 'metadata'>,
): Promise<{ freight: Freight; changed: boolean }> {
  const { pipelineId, stage, promotionId } = step;
  // Read the freight first, because the requested alias depends on it.
  const stored = await access.store.getFreight(pipelineId, step.freight);
  const requestedAlias = stored && change(withoutStatus(stored)).alias;
  const applyChange = (snapshot: EngineSnapshot, now: Date) => {
    step.signal?.throwIfAborted();
    const existing = snapshot.freight.find(({ id }) => id === step.freight);
    if (!existing) {
      throw new NotFoundError(`Version ${step.freight} not found.`);
    }
    const before = withoutStatus(existing);
    const update = change(before);
    const freight: Freight = { ...before, ...update };
    if (isDeepStrictEqual(freight, before)) {
      return { result: { freight, changed: false } };
    }
    const { alias } = freight;
    const holder = freightNamed(snapshot, alias);
    if (holder && holder !== existing) {
      throw new ConflictError(
        `The alias ${alias} is already used by another version in the pipeline.`,
      );
    }
    return {
      next: appendTimeline(changeFreight(snapshot, freight.id, update), {
        at: now.toISOString(),
        kind: 'freight.updated',
        actor: ENGINE_ACTOR,
        stage,
        freight: freight.id,
        promotionId,
        message:
          alias === before.alias
            ? `A step in ${stage} changed the details of ${displayVersion(
                before,
              )}.`
            : `A step in ${stage} changed the alias of ${displayVersion(
                before,
              )} to ${alias}.`,
        data: { ...update, step: step.key },
      }),
      result: { freight, changed: true },
    };
  };
  const result = await changePipeline(access, pipelineId, applyChange, {
    holder: step.holder,
    freight: [step.freight, requestedAlias ?? ''],
  });
  if (step.inputsOf) {
    // Later steps see this change, but none that others made since the start.
    await access.store.changePinnedInputs(step.inputsOf, facts => ({
      ...facts,
      freight: facts.freight.map(item =>
        item.id === step.freight ? { ...item, ...change(item) } : item,
      ),
    }));
  }
  return result;
}

/**
 * Stores a step's notification or event. The outbox then delivers it at least
 * once. A retried step does not store it again.
 *
 * @throws LeaseLostError if the step's worker has lost its lease
 */
export async function recordStepMessage(
  access: PipelineAccess,
  step: ActingStep,
  message: StepMessage,
): Promise<void> {
  const { pipelineId, stage, freight, promotionId, key } = step;
  const write = async (snapshot: EngineSnapshot, now: Date) => {
    step.signal?.throwIfAborted();
    if (await isRecorded(access, step, message.kind)) {
      return { result: undefined };
    }
    return {
      next: appendTimeline(snapshot, {
        at: now.toISOString(),
        actor: ENGINE_ACTOR,
        stage,
        freight,
        promotionId,
        ...withKey(message, key),
      }),
      result: undefined,
    };
  };
  await changePipeline(access, pipelineId, write, { holder: step.holder });
}

function withKey<M extends StepMessage>(message: M, key: string) {
  return { ...message, data: { ...message.data, key } };
}

/** Searches the timeline, back to the step's start, for its entry. */
async function isRecorded(
  { store }: Pick<PipelineAccess, 'store'>,
  { pipelineId, stage, key, startedAt }: ActingStep,
  kind: StepMessage['kind'],
): Promise<boolean> {
  const since = Date.parse(startedAt) - MAX_CLOCK_SKEW_MS;
  let cursor: string | undefined;
  do {
    const page = await store.listTimeline(pipelineId, {
      stage,
      limit: PAGE_SIZE,
      cursor,
    });
    if (
      page.items.some(entry => entry.kind === kind && entry.data.key === key)
    ) {
      return true;
    }
    const oldest = page.items.at(-1);
    const reachedStart = !oldest || Date.parse(oldest.at) < since;
    cursor = reachedStart ? undefined : page.nextCursor;
  } while (cursor !== undefined);
  return false;
}
