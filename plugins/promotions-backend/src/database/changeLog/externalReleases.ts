import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { freightVersions } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { describeExternalRelease } from '../../planner/pass/external/arrivals';
import {
  externalReleaseId,
  listExternalReleases,
} from '../delivery/externalReleases';
import { toFreight } from '../freight/freight';
import { keyIn } from '../sql/dialect';
import { PipelineRow } from '../tables/pipelines';
import { environmentsIn } from '../transactionContext';
import { PipelineChanges } from '../types';
import { addEntries, getEntries, updateEntry } from './entries';
import { namesOf, stageEnvironments } from './pipelines';

/** Records the releases of external stages, and the commits that are found later. */
export async function recordExternalReleases(
  tx: Knex,
  pipelineId: string,
  changes: PipelineChanges,
): Promise<void> {
  const completed = (changes.stays ?? []).flatMap(({ before, after }) =>
    before?.since === after?.since &&
    after?.external?.commit &&
    !after.external.firstSighting &&
    !before?.external?.commit
      ? { ...after, ...after.external }
      : [],
  );
  const releases = [...listExternalReleases(changes), ...completed];
  if (releases.length === 0) {
    return;
  }
  const [row] = await tx<PipelineRow>('pipelines').where({ id: pipelineId });
  const environments = stageEnvironments(row, await environmentsIn(tx));
  for (const release of releases) {
    const { stage, since, rolledBack, commit: source, unmet } = release;
    const [version, replaced] = await readVersions(tx, pipelineId, [
      release.freight,
      ...(rolledBack ? [rolledBack] : []),
    ]);
    const { repository, branch, commit = '', author } = source ?? {};
    const entry: ChangeLogEntry = {
      id: externalReleaseId(pipelineId, release.freight, since),
      at: since,
      kind: 'outside',
      external: true,
      environments: [environments.get(stage) ?? stage],
      ...namesOf(row),
      stage,
      versions: [version],
      ...(rolledBack && { rollback: true }),
      ...(source
        ? { commits: [{ commit, repository, branch }], author }
        : { unknown: ['author'] }),
      ...(unmet && { unmet }),
      outcome: 'Changed',
      message: describeExternalRelease(
        { stage, external: release },
        version,
        replaced,
      ),
    };
    const [existing] = await getEntries(tx, [entry.id]);
    await (existing ? updateEntry(tx, entry) : addEntries(tx, [entry]));
  }
}

/** Returns the names in the order of the IDs. */
async function readVersions(tx: Knex, pipelineId: string, ids: string[]) {
  const rows = await tx('freight')
    .where({ pipeline_id: pipelineId })
    .where(keyIn(tx, 'id', ids));
  const freight = rows.map(toFreight);
  return freightVersions(ids.flatMap(id => freight.filter(it => it.id === id)));
}
