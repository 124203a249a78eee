import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  Freight,
  freightVersion,
  UpdateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  changeFreight,
  ENGINE_ACTOR,
  tell,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isDeepStrictEqual } from 'node:util';
import { WorkRef } from '../../database/Store';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../changePipeline';
import { freightNamed, withoutStatus } from '../lookUp';
import { Holder } from '../work/holder';

/** The step that changes something, for the timeline. */
export interface ActingStep {
  pipelineId: string;
  stage: string;
  /** Id of the freight. */
  freight: string;
  promotionId?: string;
  /** The work whose pinned inputs the step reads. */
  inputsOf?: WorkRef;
  /** The same for every attempt. */
  key: string;
  /** ISO 8601: when it started first. */
  startedAt: string;
  /** Nothing is written any more once somebody else holds the work. */
  holder?: Holder;
  /** Nor once the step was told to stop. */
  signal?: AbortSignal;
}

/** What is told by a step, to be sent on once it is written. */
export interface StepTold {
  kind: 'step.notified' | 'step.published';
  message: string;
  data: Record<string, unknown>;
}

/** Entries that are looked at at once. */
const PAGE = 100;
/** Clocks of replicas may differ by so much. */
const SKEW_MS = 15 * 60_000;

/**
 * Changes alias or metadata of freight for a step. What it is already is not
 * changed, so that it may be done again.
 *
 * @param change - given the freight as it is
 * @returns the freight as it is then, and whether anything has changed
 * @throws ConflictError for an alias that other freight has
 * @throws LeaseLostError when the step's worker does not hold the work any more
 */
export async function changeFreightByStep(
  access: PipelineAccess,
  step: ActingStep,
  change: (
    freight: Freight,
  ) => Pick<UpdateFreightRequest, 'alias' | 'metadata'>,
): Promise<{ freight: Freight; changed: boolean }> {
  const { pipelineId, stage, promotionId } = step;
  // Which alias it asks for is known once the freight is.
  const stored = await access.store.getFreight(pipelineId, step.freight);
  const wanted = stored && change(withoutStatus(stored)).alias;
  const changeIt = (snapshot: EngineSnapshot, now: Date) => {
    step.signal?.throwIfAborted();
    const known = snapshot.freight.find(({ id }) => id === step.freight);
    if (!known) {
      throw new NotFoundError(`There is no freight ${step.freight}.`);
    }
    const before = withoutStatus(known);
    const update = change(before);
    const freight: Freight = { ...before, ...update };
    if (isDeepStrictEqual(freight, before)) {
      return { result: { freight, changed: false } };
    }
    const { alias } = freight;
    const holder = freightNamed(snapshot, alias);
    if (holder && holder !== known) {
      throw new ConflictError(
        `The alias ${alias} is taken by other freight of the pipeline.`,
      );
    }
    return {
      next: tell(changeFreight(snapshot, freight.id, update), {
        at: now.toISOString(),
        kind: 'freight.updated',
        actor: ENGINE_ACTOR,
        stage,
        freight: freight.id,
        promotionId,
        message:
          alias === before.alias
            ? `A step in ${stage} changed the details of ${freightVersion(
                before,
              )}.`
            : `A step in ${stage} changed the alias of ${freightVersion(
                before,
              )} to ${alias}.`,
        data: { ...update, step: step.key },
      }),
      result: { freight, changed: true },
    };
  };
  const result = await changePipeline(access, pipelineId, changeIt, {
    holder: step.holder,
    freight: [step.freight, wanted ?? ''],
  });
  if (step.inputsOf) {
    // Later steps see this change, but none that others made since the start.
    await access.store.changePinnedInputs(step.inputsOf, facts => ({
      ...facts,
      freight: facts.freight.map(one =>
        one.id === step.freight ? { ...one, ...change(one) } : one,
      ),
    }));
  }
  return result;
}

/**
 * Writes down what a step tells. It is sent on from the outbox, so that it is
 * told where it was written down, and at least once. A step that is run again
 * finds what it has written.
 *
 * @throws LeaseLostError when the step's worker does not hold the work any more
 */
export async function tellByStep(
  access: PipelineAccess,
  step: ActingStep,
  { kind, message, data }: StepTold,
): Promise<void> {
  const { pipelineId, stage, freight, promotionId, key } = step;
  const write = async (snapshot: EngineSnapshot, now: Date) => {
    step.signal?.throwIfAborted();
    if (await wasTold(access, step, kind)) {
      return { result: undefined };
    }
    return {
      next: tell(snapshot, {
        at: now.toISOString(),
        kind,
        actor: ENGINE_ACTOR,
        stage,
        freight,
        promotionId,
        message,
        data: { ...data, key },
      }),
      result: undefined,
    };
  };
  await changePipeline(access, pipelineId, write, { holder: step.holder });
}

/** Whether it is in the timeline, however much has happened since it started. */
async function wasTold(
  { store }: Pick<PipelineAccess, 'store'>,
  { pipelineId, stage, key, startedAt }: ActingStep,
  kind: StepTold['kind'],
): Promise<boolean> {
  const since = Date.parse(startedAt) - SKEW_MS;
  let cursor: string | undefined;
  do {
    const page = await store.listTimeline(pipelineId, {
      stage,
      limit: PAGE,
      cursor,
    });
    if (page.items.some(told => told.kind === kind && told.data?.key === key)) {
      return true;
    }
    const oldest = page.items.at(-1);
    const isEnough = !oldest || Date.parse(oldest.at) < since;
    cursor = isEnough ? undefined : page.nextCursor;
  } while (cursor !== undefined);
  return false;
}
