import { withRules } from '../../engine/administration/rules';
import { PipelineAccess } from '../../engine/PipelineAccess';

/**
 * Returns the environment's owners and the configured contacts of a stage, or
 * undefined if no policy has requirements for it.
 *
 * @param environment - the stage's former environment. An external stage leaves
 * that if it no longer names the files that its steps wrote.
 */
export async function findStageContacts(
  access: PipelineAccess,
  pipelineId: string,
  { stage, environment }: { stage: string; environment?: string },
): Promise<string[] | undefined> {
  const stored = await access.store.readSnapshot(pipelineId, { partial: true });
  if (!stored) {
    return undefined;
  }
  const stages = stored.pipeline.stages.map(it =>
    it.name === stage && environment ? { ...it, environment } : it,
  );
  const { mandatoryGates, memberships } = await withRules(
    access,
    { ...stored, pipeline: { ...stored.pipeline, stages } },
    access.now(),
  );
  const owners = memberships?.get(stage)?.environment.owners ?? [];
  const { promote = [], override = [] } = access.configured.contacts ?? {};
  return mandatoryGates[stage]?.length
    ? [...owners, ...promote, ...override]
    : undefined;
}
