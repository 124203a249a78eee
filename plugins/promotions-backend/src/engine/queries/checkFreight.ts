import {
  Freight,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  describeMissingArtifacts,
  displayVersion,
  isUnlisted,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { findMistakes } from '../../planner/versions/findMistakes';
import { Actor } from '../callers';
import { readSnapshot } from '../changePipeline';
import {
  findOrBuildFreight,
  FreightDraft,
} from '../commands/freight/createFreight';
import { PipelineAccess } from '../PipelineAccess';

interface FreightCheck {
  warnings: string[];
  hasMissing?: true;
  existing?: Freight;
}

/**
 * Returns warnings about freight that a caller is about to create, without creating it.
 *
 * @throws the errors that its creation would
 */
export async function checkFreight(
  access: PipelineAccess,
  pipelineId: string,
  draft: FreightDraft,
  actor: Actor,
): Promise<FreightCheck> {
  const snapshot = await readSnapshot(access, pipelineId, { partial: false });
  const { freight, created } = await findOrBuildFreight(
    access,
    snapshot,
    draft,
    { createdAt: access.now().toISOString(), createdBy: actor.ref },
  );
  // Creating a retracted version restores it, and creating a baseline lists it.
  if (!created && !freight.withdrawn?.retractedBy && !isUnlisted(freight)) {
    const name = `${displayVersion(freight)} (${freight.alias})`;
    return { warnings: [`${name} already exists.`], existing: freight };
  }
  const [newest] = snapshot.freight
    .filter(it => declaredOrigin(it) === declaredOrigin(freight))
    .filter(it => !it.withdrawn && !it.missing)
    .sort(compareFreight);
  const { missing = [] } = draft.lookups ?? {};
  const hasMissing = missing.length > 0;
  return {
    warnings: [
      ...(hasMissing ? [describeMissingArtifacts(missing)] : []),
      ...(draft.notes ?? []),
      ...(newest ? findMistakes(freight.artifacts, newest) : []),
    ],
    ...(hasMissing && { hasMissing }),
  };
}
