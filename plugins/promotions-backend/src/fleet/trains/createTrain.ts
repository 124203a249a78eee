import { ConflictError } from '@backstage/errors';
import {
  CreateTrainRequest,
  TrainPlan,
} from '@promotions/backstage-plugin-promotions-common';
import { entityName } from '@promotions/backstage-plugin-promotions-common/internal';
import { newId } from '../../database/sql/ids';
import { StoredTrain } from '../../database/types';
import { Caller } from '../../permissions/Caller';
import { planTrain } from './planTrain';
import { TrainServices } from './selectPipelines';

/**
 * Stores a train, whose coordinator then requests its promotions. If the same
 * request was made before, returns that train instead.
 *
 * @throws NotAllowedError or ConflictError if a member cannot go
 */
export async function createTrain(
  services: TrainServices,
  caller: Caller,
  request: CreateTrainRequest,
  callerKey?: string,
): Promise<{ id: string; isNew: boolean }> {
  const { store, now } = services.access;
  // Scope the key to the caller, so that callers cannot collide.
  const key = callerKey && `${caller.actor.ref} ${callerKey}`;
  const findRepeated = async () =>
    (key ? await store.getTrain({ idempotency_key: key }) : undefined)?.id;
  const repeated = await findRepeated();
  if (repeated) {
    return { id: repeated, isNew: false };
  }
  if (await services.access.hasReplicaWithoutTrains?.()) {
    throw new ConflictError(
      'A replica of an earlier version is still running, and would release the members out of order. Finish the update first.',
    );
  }
  const { plan, members, selection, system, denial } = await planTrain(
    services,
    caller,
    request,
    { refresh: true },
  );
  if (plan.existing) {
    return { id: plan.existing, isNew: false };
  }
  if (denial) {
    throw denial;
  }
  assertReady(plan, request);
  const train: StoredTrain = {
    id: newId(now()),
    revision: 1,
    title: request.title?.trim() || plan.title,
    reason: request.reason?.trim() || undefined,
    environment: plan.environment,
    system,
    requestedBy: caller.actor.ref,
    createdAt: now().toISOString(),
    members,
    selection,
    openWave: 0,
  };
  const isNew = await store.insertTrain(train, key);
  return { id: isNew ? train.id : (await findRepeated())!, isNew };
}

function assertReady(
  { rows, digest, environment }: TrainPlan,
  request: CreateTrainRequest,
): void {
  const obstacles = rows
    .filter(it => it.status === 'refused' || it.status === 'needsChoice')
    .map(it => `${entityName(it.pipeline.entityRef)}: ${it.message}`);
  if (obstacles.length > 0) {
    throw new ConflictError(
      `Nothing was requested. ${obstacles.join(' ')} Choose another version, or leave the member out.`,
    );
  }
  if (!rows.some(it => it.status === 'member')) {
    throw new ConflictError(`There is nothing to release to ${environment}.`);
  }
  if (request.digest && request.digest !== digest) {
    throw new ConflictError(
      'The versions or their order have changed since the preview. Review the train again.',
    );
  }
}
