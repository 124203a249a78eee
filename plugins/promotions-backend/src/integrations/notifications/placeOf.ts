import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { MessageContext } from './Audience';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Reads the entity of a pipeline, and the environment of one of its stages. */
export async function placeOf(
  access: PipelineAccess,
  id: string,
  stage = '',
): Promise<MessageContext | undefined> {
  const snapshot = await readSnapshotIfDeclared(access, id, { partial: true });
  const {
    name: environment,
    formerNames,
    owners,
  } = snapshot?.memberships?.get(stage)?.environment ?? {};
  // A pipeline whose document was never valid has no snapshot.
  const entity = (snapshot ?? (await access.store.getPipelineDocument(id)))
    ?.entity;
  return entity && { entity, environment, formerNames, owners };
}
