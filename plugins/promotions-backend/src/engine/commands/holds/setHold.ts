import { InputError } from '@backstage/errors';
import {
  Hold,
  HoldRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  mainOrigins,
  originKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { assertActive, assertNotExternal, findStage } from '../../lookup';
import { hold } from './holds';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Stops automatic promotion of an origin's freight to a stage. Replaces an
 * existing hold.
 *
 * @throws InputError if the stage does not accept the origin
 */
export async function setHold(
  access: PipelineAccess,
  pipelineId: string,
  request: HoldRequest,
  actor: Actor,
): Promise<Hold> {
  return changePipeline(access, pipelineId, (snapshot, now) => {
    const stage = findStage(snapshot, request.stage);
    assertActive(snapshot);
    assertNotExternal(stage);
    const origins = mainOrigins(stage.freight);
    const { origin } = originKey(snapshot.pipeline, request.origin);
    if (!origins.includes(origin)) {
      throw new InputError(
        `origin: ${stage.name} does not take versions from origin ${
          request.origin
        }. Its origins: ${origins.join(', ')}.`,
      );
    }
    const result: Hold = {
      stage: stage.name,
      origin,
      by: actor.ref,
      at: now.toISOString(),
      reason: request.reason?.trim() || undefined,
      explicit: true,
    };
    return { next: hold(snapshot, result), result };
  });
}
