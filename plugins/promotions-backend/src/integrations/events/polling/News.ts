import { DeclaredPipelines } from '../../../engine/events/DeclaredPipelines';
import { judge } from '../../../engine/events/judge';
import { Environments } from '../../../outbound/environments/Environments';
import { Reported, Store } from '../../../database/Store';
import { SentEvent } from '../formats';
import { stableId } from '../formats/text';
import { KnownSender } from '../Sender';

/**
 * Grace period in which polling does not override a report. Controllers respond
 * from a cache, which may be slightly stale.
 */
const SETTLED_MS = 10_000;

/** Number of events compared with stored reports per batch. */
const BATCH = 500;

/** Finds the polled events that differ from the stored reports. */
export class News {
  readonly #pipelines: DeclaredPipelines;

  constructor(
    private readonly store: Pick<
      Store,
      'findDeclared' | 'readDeclared' | 'readReported'
    >,
    environments?: () => Promise<Environments>,
  ) {
    this.#pipelines = new DeclaredPipelines(store, environments);
  }

  /**
   * Yields the events that differ from the last report, each timestamped after
   * that report. Skips events that would be rejected. If several objects map to
   * one target and one of them matches the last report, nothing was missed.
   *
   * @param polled - all events of one poll
   * @param polledAt - start of the poll; reports received since then are newer
   * @returns batches of at most {@link BATCH_SIZE} events
   */
  async *of(
    sender: KnownSender,
    told: SentEvent[],
    askedAt: Date,
  ): AsyncGenerator<SentEvent[]> {
    const said = new Set(told.map(event => saying(event, event)));
    for (let start = 0; start < told.length; start += BATCH) {
      const compared = await this.#compare(
        sender,
        told.slice(start, start + BATCH),
      );
      yield compared
        .filter(
          ({ event, known }) =>
            !known || (isSettled(known, askedAt) && isNews(event, known, said)),
        )
        .map(one => after(one, askedAt));
    }
  }

  /**
   * Pairs each event with its target's stored report. Skips events that would
   * be rejected.
   */
  async #compare(
    sender: KnownSender,
    events: SentEvent[],
  ): Promise<Compared[]> {
    const found = await this.#pipelines.find(events);
    const possible = events.flatMap((event, index) => {
      const judged = judge(event, sender, found[index]);
      return judged.refused ? [] : [{ event, pipelineId: judged.pipelineId }];
    });
    const known = await this.store.readReported(
      possible.map(({ event: { stage, target }, pipelineId }) => ({
        pipelineId,
        stage,
        target,
      })),
    );
    return possible.map((one, index) => ({ ...one, known: known[index] }));
  }
}

interface Compared<TEvent = SentEvent> {
  event: TEvent;
  pipelineId: string;
  known?: Reported;
}

/** Returns a key that identifies a target, revision and phase. */
function saying(
  { entityRef, pipeline, stage, target }: SentEvent,
  { revision, phase }: Pick<SentEvent, 'revision' | 'phase'>,
): string {
  return JSON.stringify([entityRef, pipeline, stage, target, revision, phase]);
}

/** Whether the event adds nothing to the report. */
export function repeats(
  event: SentEvent,
  { revision, phase }: Pick<Reported, 'revision' | 'phase'>,
): boolean {
  return (
    revision === event.revision &&
    // Only the outcome matters: `Started` adds nothing for a reported revision.
    (phase === event.phase || event.phase === 'Started')
  );
}

/** Whether the event repeats the target's latest report for any origin. */
export function isReported(event: SentEvent, known: Reported): boolean {
  return [known, ...(known.reports ?? [])].some(one => repeats(event, one));
}

/** @param polledKeys - the keys of all events of one poll */
function isNews(event: SentEvent, known: Reported, said: Set<string>): boolean {
  const { reports, revision } = known;
  const stands = said.has(saying(event, known));
  // Each origin has its own report. These reports outlast an unknown revision,
  // so the end of that revision is a change even though they are the same as
  // before.
  return reports && (stands || reports.some(one => one.revision === revision))
    ? !isReported(event, known)
    : !stands && !repeats(event, known);
}

function isSettled({ receivedAt }: Reported, askedAt: Date): boolean {
  return Date.parse(receivedAt) <= askedAt.getTime() - SETTLED_MS;
}

/**
 * Timestamps an event after the last report. Its ID is stable until the next
 * report.
 */
export function after(
  { event, pipelineId, known }: Compared<Omit<SentEvent, 'id' | 'at'>>,
  askedAt: Date,
): SentEvent {
  const { stage, target, revision, phase } = event;
  const at = Math.max(askedAt.getTime(), known ? Date.parse(known.at) + 1 : 0);
  return {
    ...event,
    id: stableId(pipelineId, stage, target, revision, phase, known?.at),
    at: new Date(at).toISOString(),
  };
}
