import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { Repeat, repeatedState } from '../../database/events/repeats';
import { StoredReport, WatchedSnapshot } from '../../database/Store';
import { Outbounds, stagesOf } from '../../outbound';
import { RepeatDetector, selectStageVersions } from './RepeatDetector';
import { PipelineAccess } from '../../engine/PipelineAccess';

interface Options {
  access: PipelineAccess;
  outboundFor: Outbounds['outboundFor'];
  detector: RepeatDetector;
  /** Returns false if the pipeline has changed since it was read. */
  save(repeat: Repeat): Promise<boolean>;
}

/**
 * Settles the stored reports that repeat their target's version, without a pass.
 * None overtakes another report of its target.
 *
 * @param reports - of one pipeline, in arrival order
 * @returns the settled reports
 */
export async function settleRepeats(
  reports: StoredReport[],
  options: Options,
): Promise<StoredReport[]> {
  const { access, save } = options;
  const snapshot =
    reports.some(mayRepeat) &&
    (await access.store.readWatched(reports[0].pipelineId));
  if (!snapshot) {
    return [];
  }
  const repeats = await Promise.all(
    reports.map(report => toRepeat(snapshot, report, options)),
  );
  const blocked = new Set<string>();
  const saved = await Promise.all(
    reports.map(({ event }, n) => {
      const key = JSON.stringify([event.stage, event.target]);
      const repeat = repeats[n];
      if (!repeat || blocked.has(key)) {
        blocked.add(key);
        return false;
      }
      return save(repeat);
    }),
  );
  const settled = reports.filter((_, n) => saved[n]);
  access.telemetry?.count('events', { outcome: 'settled' }, settled.length);
  return settled;
}

function mayRepeat({ event, retryAt }: StoredReport): boolean {
  return (
    !retryAt &&
    event.phase === 'Succeeded' &&
    event.expected === undefined &&
    commitOf(event.revision) !== undefined
  );
}

async function toRepeat(
  snapshot: WatchedSnapshot,
  report: StoredReport,
  { detector, outboundFor }: Options,
): Promise<Repeat | undefined> {
  const { event, candidates } = report;
  const { target, phase, revision, imageMatch, diagnosis } = event;
  const versions = selectStageVersions(snapshot, event.stage, 'sender');
  const state = versions.targets.find(it => it.target === target);
  const outbound = () =>
    outboundFor(snapshot.entity, { for: stagesOf(snapshot) });
  const isRepeat =
    state &&
    mayRepeat(report) &&
    // A release may wait for any report, even of the same commit.
    !versions.isReleasing &&
    // The diagnosis must stay the same. A report with `announcesChanges` keeps
    // the stored diagnosis, unless it reports a health check.
    ((diagnosis?.announcesChanges && !diagnosis.checked) ||
      isDeepStrictEqual(diagnosis, state.diagnosis)) &&
    (await detector.isRepeat(
      { versions, target, outbound },
      candidates ?? { phase, revisions: [revision], imageMatch },
    ));
  // If the target has several sources, the event may name the revision of another
  // source than the stored report does. Keep the stored revision in that case.
  const revisionOf = (stored: string) =>
    (candidates?.sources?.length ?? 0) > 1 ? stored : revision;
  return isRepeat
    ? {
        report,
        revision: snapshot.revision,
        state: repeatedState(state, {
          ...event,
          revision: revisionOf(state.revision),
        }),
      }
    : undefined;
}
