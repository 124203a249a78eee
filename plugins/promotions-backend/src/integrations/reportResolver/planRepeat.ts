import {
  lookupKey,
  PendingEvent,
  resolveRevision,
  stateToRepeat,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Repeat, repeatedState } from '../../database/events/repeats';
import { targets as targetTable } from '../../database/tables/targets';
import {
  EngineSnapshot,
  PipelineAccess,
  queryPipeline,
} from '../../engine/changePipeline';
import { planChange } from '../../engine/planChange';
import { CommitFields } from '../../execution/desiredState/DesiredStateObserver';
import { HistorySearch } from './HistorySearch';
import { TargetFiles } from './CommitFiles';

export interface PlannedRepeat extends Repeat {
  /** The result also holds for other commits that have these files. */
  files?: TargetFiles;
}

/**
 * Plans a pass for an event, without writing. Returns undefined unless the pass
 * would only update the revision, time and text of the target's report.
 */
export function planRepeat(
  access: PipelineAccess,
  histories: Pick<HistorySearch, 'read'>,
  pipelineId: string,
  event: PendingEvent,
): Promise<PlannedRepeat | undefined> {
  const plan = async (snapshot: EngineSnapshot) => {
    const stored = stateToRepeat(snapshot, event);
    if (!stored || snapshot.events.length > 0) {
      return undefined;
    }
    const { read, files } = await readCommit(histories, snapshot, event);
    const { changes } = await planChange(
      access,
      { ...read, events: [event] },
      () => ({ result: undefined }),
      { withPass: true },
    );
    const { targets = [], appended = {}, ...others } = changes;
    const state = repeatedState(stored, event);
    const planned = targets.flatMap(({ after }) => after ?? []);
    const hasOtherEffects =
      targetTable.compare([state], planned).length > 0 ||
      Object.keys(others).length > 0 ||
      Object.entries<unknown[]>(appended).some(
        ([name, items]) => name !== 'events' && items.length > 0,
      );
    return hasOtherEffects
      ? undefined
      : { pipelineId, revision: snapshot.revision, state, files };
  };
  return queryPipeline(access, pipelineId, plan, { withPublished: true });
}

/** Reads the commit of the event, unless a promotion has recorded it. */
async function readCommit(
  histories: Pick<HistorySearch, 'read'>,
  snapshot: EngineSnapshot,
  { stage: name, target, revision }: PendingEvent,
) {
  const { pipelineId, pipeline } = snapshot;
  const stage = pipeline.stages.find(it => it.name === name);
  const unread = { ...snapshot, readings: undefined };
  const resolved =
    stage && resolveRevision(unread, { stage, target }, revision);
  if (resolved?.kind !== 'open') {
    return { read: snapshot };
  }
  const read = await histories.read(snapshot, [resolved.lookup]);
  const reading = read.readings?.[lookupKey(resolved.lookup)];
  const files = (reading as Partial<CommitFields> | undefined)?.files;
  return { read, files: files && { ...files, pipelineId, stage: name } };
}
