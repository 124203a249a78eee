import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { ConflictError, InputError } from '@backstage/errors';
import {
  PipelineSummary,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  attempt,
  entityName,
  MAX_TRAIN_MEMBERS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { EngineSnapshot } from '../../engine/administration/rules';
import { readSnapshots } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { Caller } from '../../permissions/Caller';
import { resolvePipeline } from '../../permissions/visibility/resolvePipeline';
import { Fleet } from '../scope';
import { mapMembers } from './mapMembers';
import { loadVisibleTrain } from './openMembers';

export interface TrainServices {
  access: PipelineAccess;
  fleet: Fleet;
}

export interface Selection {
  /** Sorted by name. */
  snapshots: EngineSnapshot[];
  /** The selected pipelines that have never had a valid document. */
  invalid: PipelineSummary[];
  /** For a continued train, the IDs of its freight by pipeline ID. */
  versions?: Map<string, string[]>;
}

/** @throws InputError */
export function toSystemRef(name: string): string {
  const ref = attempt(() => parseEntityRef(name, { defaultKind: 'system' }));
  if (!ref) {
    throw new InputError(
      `system: ${name} is not an entity reference. Use a name such as shop or system:default/shop.`,
    );
  }
  return stringifyEntityRef(ref);
}

/**
 * Reads the pipelines that a request selects, and that the caller may view.
 *
 * @param refresh - whether to reread their documents first, as a single promotion does
 */
export async function selectPipelines(
  services: TrainServices,
  caller: Caller,
  request: TrainRequest,
  refresh: boolean,
): Promise<Selection> {
  const { access } = services;
  const { ids, versions } = await listSelected(services, caller, request);
  if (ids.length > MAX_TRAIN_MEMBERS) {
    throw new InputError(
      `A train can have ${MAX_TRAIN_MEMBERS} members, and this selection has ${ids.length} pipelines. Release it in parts.`,
    );
  }
  let snapshots = await readSnapshots(access, ids);
  const refreshing = refresh
    ? snapshots.flatMap(
        it => access.refresher?.refresh(it.summary, { registries: true }) ?? [],
      )
    : [];
  if (refreshing.length > 0) {
    await Promise.all(refreshing);
    snapshots = await readSnapshots(access, ids);
  }
  const key = ({ entityRef, pipeline }: EngineSnapshot) =>
    `${entityName(entityRef)} ${pipeline.name}`;
  const unread = ids.filter(id => !snapshots.some(it => it.pipelineId === id));
  const invalid = await mapMembers(unread, id => access.store.getPipeline(id));
  return {
    versions,
    invalid: invalid.filter(it => !!it),
    snapshots: snapshots
      .filter(it => !it.archivedAt)
      .sort((a, b) => key(a).localeCompare(key(b), 'en')),
  };
}

async function listSelected(
  { access, fleet }: TrainServices,
  caller: Caller,
  { system, pipelines, continues }: TrainRequest,
) {
  if ([system, pipelines, continues].filter(Boolean).length !== 1) {
    throw new InputError(
      'Give exactly one of system, pipelines and continues.',
    );
  }
  if (system) {
    const scope = await fleet.scope(caller, { system: [toSystemRef(system)] });
    const ids = (await scope.all()).map(it => it.id);
    if (ids.length === 0) {
      throw new InputError(
        `system: no component of ${system} has a pipeline that you can view. Check its name, and spec.system of its components.`,
      );
    }
    return { ids };
  }
  if (pipelines) {
    const found = await mapMembers(pipelines, name =>
      resolvePipeline(access.store, caller, name),
    );
    return { ids: [...new Set(found.map(it => it.id))] };
  }
  const { train, visible } = await loadVisibleTrain(access, caller, continues!);
  const versions = new Map<string, string[]>();
  for (const { pipelineId, freight } of train.selection ?? []) {
    const own = train.members.filter(it => it.pipelineId === pipelineId);
    const released = own.filter(it => !it.leftOut);
    if (released.length > 0 || own.length === 0) {
      // The first version of each origin in this list is used. List the members'
      // freight before the original selection, because a fix may have replaced it.
      versions.set(pipelineId, [
        ...released.flatMap(it => it.freight),
        ...freight,
      ]);
    }
  }
  const summaries = (
    await mapMembers([...versions.keys()], id => access.store.getPipeline(id))
  ).filter(it => !!it);
  if (
    train.closed?.state !== 'released' ||
    train.undoOf ||
    visible.size < train.members.length ||
    (await caller.readable(summaries)).length < summaries.length
  ) {
    throw new ConflictError(
      'Only a released train can be continued, by a user who may view all of its members.',
    );
  }
  return { ids: summaries.map(it => it.id), versions };
}
