import {
  ChangeCommit,
  ChangeDetails,
  ChangeReading,
  ChangeWriter,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { Viewer } from '../callers';

const HIDDEN_SUBJECT = 'Another promotion';

/**
 * Removes the promotions that the viewer may not see from the stored changes.
 * This precedes the findings, because their sentences name these promotions.
 * The commit stays listed, without its subject, which usually names the stage.
 */
export async function hideWriters(
  store: Pick<Store, 'readWriter'>,
  readings: ChangeReading[] | undefined,
  { seesStage }: Viewer,
): Promise<ChangeReading[] | undefined> {
  if (!readings || !seesStage) {
    return readings;
  }
  const ids = readings
    .flatMap(it => Object.values(it.details))
    .flatMap(({ writer, commits = [] }) => [
      writer,
      ...commits.map(it => it.writer),
    ])
    .flatMap(it => (it && !it.isOwn ? it.promotionId : []));
  const hidden = new Set<string>();
  for (const id of new Set(ids)) {
    const work = await store.readWriter(id);
    if (!work || !(await seesStage(work.pipelineId, work.stage))) {
      hidden.add(id);
    }
  }
  const isHidden = (writer?: ChangeWriter) =>
    writer && !writer.isOwn && hidden.has(writer.promotionId);
  const narrowCommit = (commit: ChangeCommit): ChangeCommit =>
    isHidden(commit.writer)
      ? { ...commit, subject: HIDDEN_SUBJECT, writer: undefined }
      : commit;
  const narrow = (details: ChangeDetails): ChangeDetails => ({
    ...details,
    writer: isHidden(details.writer) ? undefined : details.writer,
    commits: details.commits?.map(narrowCommit),
  });
  return readings.map(reading => ({
    ...reading,
    details: Object.fromEntries(
      Object.entries(reading.details).map(([key, it]) => [key, narrow(it)]),
    ),
  }));
}
