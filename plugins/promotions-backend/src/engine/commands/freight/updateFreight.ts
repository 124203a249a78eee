import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  Freight,
  UpdateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { changeFreight } from '../../../planner/pass/state/freight';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { findFreight, freightNamed, withoutStatus } from '../../lookup';
import { withMissingAllowed } from './missingArtifacts';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Updates the alias, metadata or labels, or allows missing artifacts. The
 * artifacts themselves are immutable.
 *
 * @throws NotFoundError if the freight does not exist
 * @throws ConflictError if other freight has the alias
 */
export async function updateFreight(
  access: PipelineAccess,
  pipelineId: string,
  idOrAlias: string,
  { allowMissing, ...request }: UpdateFreightRequest,
  actor: Actor,
): Promise<Freight> {
  const { alias = '' } = request;
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const existing = freightNamed(snapshot, idOrAlias);
      if (!existing) {
        throw new NotFoundError(
          `No version with the ID or alias ${idOrAlias} in the pipeline.`,
        );
      }
      const aliasOwner = freightNamed(snapshot, alias);
      if (aliasOwner && aliasOwner !== existing) {
        throw new ConflictError(
          `alias: ${alias} is already used by another version in the pipeline.`,
        );
      }
      const change = { at: now.toISOString(), actor: actor.ref };
      const next = allowMissing
        ? withMissingAllowed(snapshot, existing.id, change)
        : snapshot;
      const result = withoutStatus(findFreight(next, existing.id));
      return Object.keys(request).length > 0
        ? withFreightUpdate(next, result, request, change)
        : { next, result };
    },
    { freight: [idOrAlias, alias] },
  );
}

/** Applies the update, and records it in the timeline. */
export function withFreightUpdate(
  snapshot: EngineSnapshot,
  existing: Freight,
  request: Omit<UpdateFreightRequest, 'allowMissing'>,
  { at, actor }: { at: string; actor: string },
): { next: EngineSnapshot; result: Freight } {
  const result: Freight = { ...existing, ...request };
  return {
    next: appendTimeline(changeFreight(snapshot, existing.id, request), {
      at,
      kind: 'freight.updated',
      actor,
      freight: existing.id,
      message:
        result.alias === existing.alias
          ? `The details of ${displayVersion(existing)} were changed.`
          : `The alias of ${displayVersion(existing)} was changed to ${
              result.alias
            }.`,
      data: { ...request },
    }),
    result,
  };
}
