import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  lookupKey,
  PendingEvent,
  resolveRevision,
  stateToRepeat,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { LRUCache } from 'lru-cache';
import { Repeat } from '../../database/events/repeats';
import { EventOutcome, EventSender } from '../../engine/callers';
import {
  EngineSnapshot,
  PipelineAccess,
  queryPipeline,
} from '../../engine/changePipeline';
import { Engine } from '../../engine/createEngine';
import { DeclaredPipelines } from '../../engine/events/DeclaredPipelines';
import { pendingEvent } from '../../engine/events/EventIntake';
import { validateEvent } from '../../engine/events/validateEvent';
import { planChange } from '../../engine/planChange';
import {
  CommitFields,
  DesiredStateObserver,
} from '../../execution/desiredState/DesiredStateObserver';
import { HistorySearch } from '../probes/HistorySearch';
import { CommitFiles, TargetFiles } from './CommitFiles';
import { ReadEvent, SentEvent } from './formats';

/** Each entry takes about two kilobytes. */
const MAX_TARGETS = 30_000;

/** A report that a pass would store without any other effect. */
interface KnownRepeat extends Repeat, TargetFiles {
  /** See `contentOf`. */
  content: string;
}

/**
 * Stores reports of commits that did not change a target, without an engine
 * pass. On a shared branch, that is nearly every report.
 *
 * The engine still decides: a pass is planned for the first such report. Its
 * result holds for the next ones while the pipeline's revision, the target's
 * version files and the rest of the report stay the same.
 */
export class RepeatedReports {
  /** Keyed by target, as its sender names it. */
  readonly #known = new LRUCache<string, KnownRepeat>({ max: MAX_TARGETS });
  readonly #files: CommitFiles;

  constructor(
    private readonly options: {
      access: PipelineAccess;
      engine: Pick<Engine, 'acceptRepeat'>;
      pipelines: Pick<DeclaredPipelines, 'find'>;
      histories: Pick<HistorySearch, 'read'>;
      observer: Pick<DesiredStateObserver, 'files' | 'query'>;
    },
  ) {
    this.#files = new CommitFiles(
      options.access.store,
      options.observer,
      () => [...this.#known.values()],
    );
  }

  /** Returns undefined unless the report is like the target's last repeat. */
  async acceptKnown(
    sender: EventSender,
    report: ReadEvent<SentEvent>,
  ): Promise<EventOutcome | undefined> {
    const { event } = report;
    const known = this.#known.get(keyOf(sender, event));
    const commit = commitOf(event.revision ?? '');
    return commit &&
      known?.content === contentOf(report, commit) &&
      commit !== commitOf(known.state.revision) &&
      (await this.#files.areUnchanged(known, commit))
      ? this.#accept(sender, event, known)
      : undefined;
  }

  /**
   * Returns undefined unless a pass would only store the report.
   *
   * @param event - the report, resolved
   */
  async acceptIfRepeat(
    sender: EventSender,
    report: ReadEvent<SentEvent>,
    event: SentEvent,
  ): Promise<EventOutcome | undefined> {
    const { access, pipelines } = this.options;
    const commit = commitOf(event.revision ?? '');
    const isAsSent = event.revision === report.event.revision;
    if (!commit || !isAsSent || event.phase !== 'Succeeded') {
      return undefined;
    }
    const [found] = await pipelines.find([event]);
    const validation = validateEvent(event, sender, found);
    const pending = pendingEvent({ event, sender, receivedAt: access.now() });
    const repeat =
      !validation.refused &&
      (await queryPipeline(
        access,
        validation.pipelineId,
        snapshot => this.#plan(snapshot, pending),
        { withPublished: true },
      ));
    const content = contentOf(report, commit);
    return repeat
      ? this.#accept(sender, event, { ...repeat, content })
      : undefined;
  }

  async #plan(
    snapshot: EngineSnapshot,
    event: PendingEvent,
  ): Promise<Omit<KnownRepeat, 'content'> | undefined> {
    const { access, histories } = this.options;
    const { pipelineId, pipeline, events, revision } = snapshot;
    const stage = pipeline.stages.find(({ name }) => name === event.stage);
    if (!stage || events.length > 0 || !stateToRepeat(snapshot, event)) {
      return undefined;
    }
    const resolved = resolveRevision(
      { ...snapshot, readings: undefined },
      { stage, target: event.target },
      event.revision,
    );
    if (resolved.kind !== 'open') {
      return undefined;
    }
    const read = await histories.read(snapshot, [resolved.lookup]);
    const { files } = (read.readings?.[lookupKey(resolved.lookup)] ??
      {}) as Partial<CommitFields>;
    const { changes } = await planChange(
      access,
      { ...read, events: [event] },
      () => ({ result: undefined }),
      { withPass: true },
    );
    const { targets = [], appended, ...others } = changes;
    const state = targets[0]?.after;
    const isOnlyEffect =
      targets.length === 1 &&
      Object.keys(others).length === 0 &&
      Object.entries(appended ?? {}).every(
        ([name, items]) => name === 'events' || items.length === 0,
      );
    return files && state && isOnlyEffect
      ? { ...files, pipelineId, stage: stage.name, revision, state }
      : undefined;
  }

  async #accept(sender: EventSender, event: SentEvent, known: KnownRepeat) {
    const { access, engine } = this.options;
    const pending = pendingEvent({ event, sender, receivedAt: access.now() });
    const next = { ...known, state: movedTo(known.state, pending) };
    const outcome = await engine.acceptRepeat(event, sender, next);
    if (outcome) {
      this.#known.set(keyOf(sender, event), next);
    } else {
      this.#known.delete(keyOf(sender, event));
    }
    return outcome;
  }
}

function keyOf(sender: EventSender, event: SentEvent): string {
  const { entityRef, pipeline, stage, target } = event;
  return JSON.stringify([sender.name, entityRef, pipeline, stage, target]);
}

/** Serializes all of a report that can affect a decision, except its commit. */
function contentOf(report: ReadEvent<SentEvent>, commit: string): string {
  const { revision, phase, expected, imageMatch, url } = report.event;
  const content = [
    revision,
    phase,
    expected,
    imageMatch,
    url,
    report.candidates,
  ];
  return JSON.stringify(content).split(commit).join();
}

/** Replaces the last report, also for each origin that it was about. */
function movedTo(state: TargetState, event: PendingEvent): TargetState {
  const { revision, at, receivedAt, url, message } = event;
  const fields = { revision, at, receivedAt, url, message };
  const reports = state.reports?.map(report =>
    report.revision === state.revision ? { ...report, ...fields } : report,
  );
  return { ...state, ...fields, reports };
}
