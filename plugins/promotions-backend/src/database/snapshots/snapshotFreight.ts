import {
  FreightWithStatus,
  Pipeline,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  FreightNeed,
  isControlFlow,
  listUnsettledImages,
  mainOrigins,
  rolledBackBy,
  SnapshotGaps,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { freightNamedBy } from '../freight/freightRevisions';
import { readBatch, Selection } from '../sql/batchedReads';
import { keyIn } from '../sql/dialect';
import { toIso } from '../sql/rows';
import { selectRuns } from '../stageRuns/runs';
import { promotions } from '../tables/promotions';
import { StoredSnapshot } from '../types';
import {
  disruptionsSince,
  passedFreight,
  passingFreight,
  rejectedAlike,
  RELEASES,
  ReleasesRow,
  selectFailures,
  selectReleases,
  FailureRow,
} from './olderFreight';
import { OriginRow, recentFreight, toNewestOmitted } from './recentFreight';
import { selectFinished } from './snapshotPromotions';

/** The parts of a snapshot that do not depend on which freight it has. */
type Referrers = Pick<
  StoredSnapshot,
  | 'pipelineId'
  | 'pipeline'
  | 'current'
  | 'events'
  | 'targets'
  | 'conditions'
  | 'desiredStates'
  | 'checks'
  | 'overrides'
  | 'waits'
  | 'left'
> & { inFlight: Promotion[] };

interface FreightSelection {
  ids: string[];
  /** Describes what is omitted, given the freight that was read. */
  gapsOf(freight: FreightWithStatus[]): SnapshotGaps;
  failuresSince: StoredSnapshot['failuresSince'];
}

/**
 * Decides which freight a snapshot has, if not all: the recent freight, that
 * which a record or `need` refers to, and the older freight that rules search.
 */
export async function selectFreight(
  tx: Knex,
  state: Referrers,
  origins: OriginRow[],
  need: FreightNeed & { recent: number; forDisplay?: boolean },
): Promise<FreightSelection> {
  const { pipelineId: id, pipeline, current, inFlight } = state;
  const { recent, freight: names = [] } = need;
  const stages = pipeline.stages.map(({ name }) => name);
  const newestOmitted = toNewestOmitted(origins);
  const revisions = [
    ...(need.revisions ?? []),
    ...state.events.map(({ revision }) => revision),
    ...state.targets.flatMap(it => (it.freight ? [] : it.revision)),
    ...listUnsettledImages(state.conditions),
  ];
  const found = [
    ...recentFreight(tx, id, origins, recent),
    tx('freight')
      .where({ pipeline_id: id })
      .where(keyIn(tx, 'alias', [...names]))
      .select('id as freight_id'),
    freightNamedBy(tx, id, revisions),
    selectRuns(tx, id, stages, []).rows.select('freight_id'),
    tx('baselines').where({ pipeline_id: id }).select('freight_id'),
    disruptionsSince(tx, id, current),
    passedFreight(tx, id, pipeline, inFlight),
    ...passingFreight(tx, id, pipeline),
  ].map(query => tx.from(query.as('found')).select('freight_id'));
  const rows = await readBatch(tx, {
    found: {
      columns: ['freight_id'],
      rows: tx.from(tx.unionAll(found).as('all_found')),
    } as Selection<{ freight_id: string }>,
    latest: selectFinished(tx, id, stages, []),
    releases: selectReleases(tx, id, placesOf(pipeline, newestOmitted)),
    ...(need.forDisplay && { failures: selectFailures(tx, id) }),
  });
  const { failures = [] } = rows as { failures?: FailureRow[] };
  const requested = [
    ...names,
    ...referencesOf(state, promotions.fromRows(rows.latest)),
  ];
  const ids = await withRejectedAlike(tx, id, [
    ...requested,
    ...rows.found.flatMap(row => row.freight_id.split(',')),
    ...failures.flatMap(row => row.freight.split(',')),
    ...rows.releases.flatMap(row => RELEASES.flatMap(n => row[n] ?? [])),
  ]);
  return {
    ids,
    failuresSince: failures.flatMap(({ stage, since }) =>
      since === null ? [] : { stage, since: toIso(since) },
    ),
    gapsOf(freight) {
      const known = new Set(freight.flatMap(item => [item.id, item.alias]));
      return {
        recent,
        newestOmitted,
        releases: rows.releases.map(row => toReleases(row, freight)),
        unknown: requested.filter(name => !known.has(name)),
        revisions,
      };
    },
  };
}

/** Lists the IDs of the freight that the records refer to. */
function referencesOf(state: Referrers, latest: Promotion[]): string[] {
  const { targets, desiredStates = [], left = [] } = state;
  const reports = targets.flatMap(allReports);
  return [
    ...[
      ...state.current,
      ...state.conditions,
      ...state.checks,
      ...state.overrides,
      ...state.waits,
      ...left,
      ...reports,
    ].flatMap(({ freight }) => freight ?? []),
    ...reports.flatMap(({ running }) => running ?? []),
    ...reports.flatMap(({ diagnosis }) => diagnosis?.lastApplied ?? []),
    ...[...state.inFlight, ...latest].flatMap(promotion => [
      ...promotion.freight,
      ...rolledBackBy(promotion),
    ]),
    ...desiredStates.flatMap(({ freight, change }) => [
      ...freight,
      ...(change?.replaced ?? []),
    ]),
  ];
}

/** A rejection also blocks other freight with the same artifacts. */
async function withRejectedAlike(
  tx: Knex,
  pipelineId: string,
  ids: string[],
): Promise<string[]> {
  const own = [...new Set(ids)];
  const rows: Array<{ freight_id: string }> = await rejectedAlike(
    tx,
    pipelineId,
    own,
  );
  const added = rows.map(row => row.freight_id);
  return added.length === 0
    ? own
    : withRejectedAlike(tx, pipelineId, [...own, ...added]);
}

/** Lists the stages and origins whose earlier releases may be omitted. */
function placesOf({ stages }: Pipeline, omitted: Array<{ origin: string }>) {
  return stages
    .filter(stage => !isControlFlow(stage))
    .flatMap(({ name: stage, freight: requests }) =>
      mainOrigins(requests)
        .filter(origin => omitted.some(it => it.origin === origin))
        .map(origin => ({ stage, origin })),
    );
}

function toReleases(row: ReleasesRow, freight: FreightWithStatus[]) {
  const { stage, origin } = row;
  const earliest = freight.find(({ id }) => id === row[RELEASES.at(-1)!]);
  const verified = earliest?.status.verifiedIn[stage];
  return { stage, origin, since: verified?.leftAt ?? verified?.verifiedAt };
}
