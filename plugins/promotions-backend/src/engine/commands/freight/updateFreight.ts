import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  Freight,
  freightVersion,
  UpdateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  changeFreight,
  tell,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { changePipeline, PipelineAccess } from '../../changePipeline';
import { Actor } from '../../callers';
import { freightNamed, withoutStatus } from '../../lookUp';

/**
 * Changes alias, metadata or labels; artifacts never change.
 *
 * @throws NotFoundError when there is no such freight
 * @throws ConflictError for an alias that other freight has
 */
export async function updateFreight(
  access: PipelineAccess,
  pipelineId: string,
  idOrAlias: string,
  request: UpdateFreightRequest,
  actor: Actor,
): Promise<Freight> {
  const { alias = '' } = request;
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const known = freightNamed(snapshot, idOrAlias);
      if (!known) {
        throw new NotFoundError(
          `The pipeline has no freight with the id or alias ${idOrAlias}.`,
        );
      }
      const holder = freightNamed(snapshot, alias);
      if (holder && holder !== known) {
        throw new ConflictError(
          `alias: ${alias} is taken by other freight of the pipeline.`,
        );
      }
      const result: Freight = { ...withoutStatus(known), ...request };
      return {
        next: tell(changeFreight(snapshot, known.id, request), {
          at: now.toISOString(),
          kind: 'freight.updated',
          actor: actor.ref,
          freight: known.id,
          message:
            result.alias === known.alias
              ? `The details of ${freightVersion(known)} were changed.`
              : `The alias of ${freightVersion(known)} is ${result.alias} now.`,
          data: { ...request },
        }),
        result,
      };
    },
    { freight: [idOrAlias, alias] },
  );
}
