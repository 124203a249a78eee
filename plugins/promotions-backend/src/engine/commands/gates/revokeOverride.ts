import { NotFoundError } from '@backstage/errors';
import { versionIn } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withoutOverride } from '../../../planner/pass/state/facts';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { gateName } from './gateName';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * @throws NotFoundError if the override does not exist or is no longer active
 */
export async function revokeOverride(
  access: PipelineAccess,
  pipelineId: string,
  overrideId: string,
  actor: Actor,
): Promise<void> {
  await changePipeline(access, pipelineId, (snapshot, now) => {
    const override = snapshot.overrides.find(({ id }) => id === overrideId);
    if (!override) {
      throw new NotFoundError(`Override ${overrideId} not found.`);
    }
    const { stage, freight, gate } = override;
    return {
      next: appendTimeline(withoutOverride(snapshot, overrideId), {
        at: now.toISOString(),
        kind: 'gate.overrideRevoked',
        actor: actor.ref,
        stage,
        freight,
        message: `Revoked the override of ${gateName(
          snapshot,
          stage,
          gate,
        )} for ${versionIn(snapshot, freight)} in ${stage}.`,
        data: { gates: [gate], overrides: [overrideId] },
      }),
      result: undefined,
    };
  });
}
