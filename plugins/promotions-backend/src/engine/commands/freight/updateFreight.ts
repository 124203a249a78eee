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
 * Updates the alias, metadata or labels. Artifacts are immutable.
 *
 * @throws NotFoundError if the freight does not exist
 * @throws ConflictError if other freight has the alias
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
          `No freight with the ID or alias ${idOrAlias} in the pipeline.`,
        );
      }
      const holder = freightNamed(snapshot, alias);
      if (holder && holder !== known) {
        throw new ConflictError(
          `alias: ${alias} is already used by other freight in the pipeline.`,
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
              : `The alias of ${freightVersion(known)} was changed to ${
                  result.alias
                }.`,
          data: { ...request },
        }),
        result,
      };
    },
    { freight: [idOrAlias, alias] },
  );
}
