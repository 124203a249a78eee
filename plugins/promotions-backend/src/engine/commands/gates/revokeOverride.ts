import { NotFoundError } from '@backstage/errors';
import {
  tell,
  versionIn,
  withoutOverride,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { changePipeline, PipelineAccess } from '../../changePipeline';
import { Actor } from '../../callers';

/** @throws NotFoundError where there is none that counts */
export async function revokeOverride(
  access: PipelineAccess,
  pipelineId: string,
  overrideId: string,
  actor: Actor,
): Promise<void> {
  // It may be of freight that is too old to be read without being named.
  const override = await access.store.getOverride(pipelineId, overrideId);
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      if (!snapshot.overrides.some(({ id }) => id === overrideId)) {
        throw new NotFoundError(`There is no override ${overrideId}.`);
      }
      const { stage, freight, gate } = override!;
      return {
        next: tell(withoutOverride(snapshot, overrideId), {
          at: now.toISOString(),
          kind: 'gate.overrideRevoked',
          actor: actor.ref,
          stage,
          freight,
          message: `The override of ${gate} of ${stage} for ${versionIn(
            snapshot,
            freight,
          )} was revoked.`,
          data: { gates: [gate], overrides: [overrideId] },
        }),
        result: undefined,
      };
    },
    { freight: override ? [override.freight] : [] },
  );
}
