import {
  hasPassed,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { recordAdoptions, recordOutsideChanges } from '../changeLog/pipelines';
import { recordFinishedWork } from '../changeLog/work';
import { recordExternalReleases } from '../changeLog/externalReleases';
import { recordDeployments } from '../delivery/record';
import { markDue } from '../scheduling/due';
import { workBeforeRollbacks } from '../scheduling/urgency';
import { isUniqueViolation } from '../sql/errors';
import { settleEvents } from '../events/events';
import { saveForgeReports } from '../outbox/forgeReports';
import { saveFreight } from '../freight/freight';
import { assertLeased, wakeSteps } from '../leases/leases';
import { saveLocks } from '../gates/locks';
import { writeOutbox } from '../outbox/outbox';
import { savePinnedInputs } from '../promotions/pinnedInputs';
import { savePlanParts } from '../gates/planParts';
import { savePromotions } from '../promotions/promotions';
import { prune } from '../history/prune';
import { toOptionalMillis } from '../sql/rows';
import { withBatchedInserts } from '../sql/batchedInserts';
import { saveKeyedTables } from '../tables/saveChanged';
import { saveOutsideRollbacks } from '../promotions/outsideRollbacks';
import { saveStays } from '../stageRuns/stays';
import { PipelineChanges, RevisionConflictError, WorkRef } from '../types';
import { saveTasks } from '../stageRuns/tasks';
import { lockLinks, wakePipelines } from '../pipelines/pipelineLinks';
import { appendTimeline } from '../history/timeline';
import { appendTransitions } from '../conditions/transitions';
import { saveWaits } from '../gates/waits';
import { changesVersions } from '../conditions/watchRevision';
import { PipelineRow } from '../tables/pipelines';
import { wakeTrains } from '../trains/trains';

/**
 * Writes the changes that were decided from the given revision. The pipeline
 * row is updated first (after `lockLinks`), so a concurrent writer blocks on it
 * and then sees a different revision.
 *
 * Unique indexes catch conflicts that the revision cannot, such as a promotion
 * with the same ID in another pipeline. Both cases throw the same error, and
 * the caller re-evaluates.
 */
export async function applyChanges(
  tx: Knex,
  id: string,
  revision: number,
  changes: PipelineChanges,
  now: Date,
): Promise<void> {
  const woken = await lockLinks(tx, id, changes);
  const updated = await tx<PipelineRow>('pipelines')
    .where({ id, revision })
    .update({
      revision: revision + 1,
      updated_at: now.getTime(),
      // Every change includes a pass, which has succeeded.
      pass_failing_since: null,
      ...(changesVersions(changes) && {
        versions_revision: tx.raw('versions_revision + 1'),
      }),
      ...(changes.wakeAt !== undefined && {
        wake_at: toOptionalMillis(changes.wakeAt),
        ...expiryColumns(changes),
      }),
      // The pipeline wakes itself: another of its stages waits for what it
      // released.
      ...(woken.includes(id) && { wake_at: now.getTime() }),
    });
  if (updated === 0) {
    throw conflict(id);
  }
  try {
    await withBatchedInserts(tx, () => writeChanges(tx, id, changes, now));
    await recordFinishedWork(tx, id, changes, now);
    await prune(tx, id, changes, now);
    if (changes.forgeReports) {
      await saveForgeReports(tx, { id, revision }, changes.forgeReports);
    }
  } catch (error) {
    throw isUniqueViolation(error) ? conflict(id, error) : error;
  }
  await wakePipelines(
    tx,
    now,
    woken.filter(other => other !== id),
  );
  await wakeTrains(tx, changes.trainsWoken ?? [], changes.train);
  const isDueAgain = woken.includes(id) || isReached(changes.wakeAt, now);
  const { stepsWoken = [] } = changes;
  markDue(tx, [
    ...(stepsWoken.length > 0 ? await wakeSteps(tx, id, stepsWoken) : []),
    ...(isDueAgain ? [{ kind: 'pipeline' as const, id }] : []),
    ...workToWake(changes),
    ...(await workBeforeRollbacks(tx, id, changes)),
  ]);
}

function expiryColumns({ wakeAt, restsUntil }: PipelineChanges) {
  return {
    expiry_at: restsUntil === undefined ? null : toOptionalMillis(wakeAt),
    rests_until: toOptionalMillis(restsUntil),
  };
}

function isReached(instant: string | null | undefined, now: Date): boolean {
  return instant ? Date.parse(instant) <= now.getTime() : false;
}

/** Returns the promotions and tasks that a worker must start or abort. */
function workToWake({
  promotions = [],
  tasks = [],
}: PipelineChanges): WorkRef[] {
  const started = promotions.filter(
    ({ before, after }) =>
      after?.phase === 'Running' &&
      (before?.phase !== 'Running' ||
        before.abortRequestedBy !== after.abortRequestedBy),
  );
  // Includes tasks that the abort finishes, so that their worker stops.
  const open = tasks.filter(
    ({ before, after }) =>
      !before || before.abortRequestedBy !== after?.abortRequestedBy,
  );
  return [
    ...started.flatMap(({ after }) => after ?? []).map(refTo('promotion')),
    ...open.flatMap(({ after }) => after ?? []).map(refTo('task')),
  ];
}

function refTo(kind: WorkRef['kind']) {
  return ({ id }: { id: string }): WorkRef => ({ kind, id });
}

async function writeChanges(
  tx: Knex,
  id: string,
  changes: PipelineChanges,
  now: Date,
): Promise<void> {
  const { appended } = changes;
  if (changes.holder) {
    await assertLeased(tx, changes.holder);
  }
  await saveFreight(tx, id, changes.freight ?? []);
  await saveStays(tx, id, changes.stays ?? [], appended?.stays ?? [], now);
  await saveKeyedTables(tx, id, changes);
  await recordDeployments(tx, id, changes, now);
  await saveTasks(tx, id, changes.tasks ?? [], appended?.tasks ?? []);
  await savePromotions(tx, id, changes);
  await saveOutsideRollbacks(tx, id, changes);
  await savePinnedInputs(tx, changes.pinnedInputs ?? []);
  await savePlanParts(tx, id, changes.planParts ?? []);
  await saveLocks(tx, id, changes.locks ?? []);
  await saveWaits(tx, id, changes.waits ?? [], now);
  await settleEvents(tx, appended?.events ?? [], now);
  await appendTransitions(tx, id, appended?.transitions ?? [], now);
  // The cast is needed because `Appended` allows any kind. Its writers use only known ones.
  const timeline = (appended?.timeline ?? []) as NewTimelineEntry[];
  const entries = await appendTimeline(tx, id, timeline, now);
  await recordOutsideChanges(tx, id, entries);
  await recordAdoptions(tx, id, entries);
  await recordExternalReleases(tx, id, changes);
  const released = (changes.runs ?? []).flatMap(({ before, after }) =>
    after &&
    after.state !== before?.state &&
    (after.state === 'Succeeded' ||
      (after.state === 'Superseded' && !hasPassed(after.verification))) &&
    (!after.firstSucceededAt || after.redeployment)
      ? after
      : [],
  );
  await writeOutbox(
    tx,
    [
      {
        pipelineId: id,
        entries,
        released,
        findings: changes.notifications,
        resolutions: changes.resolutions,
        alerts: changes.outcomes,
        stagesWithFindings: changes.stagesWithFindings,
      },
    ],
    now,
  );
}

export function conflict(id: string, cause?: unknown): RevisionConflictError {
  return new RevisionConflictError(`Pipeline ${id} was changed concurrently.`, {
    cause,
  });
}
