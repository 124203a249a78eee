import { DeclaredPipelines } from '../../../engine/events/DeclaredPipelines';
import { judge } from '../../../engine/events/judge';
import { Environments } from '../../../outbound/environments/Environments';
import { Reported, Store } from '../../../database/Store';
import { SentEvent } from '../formats';
import { stableId } from '../formats/text';
import { KnownSender } from '../Sender';

/**
 * Milliseconds for which a report is not contradicted: controllers answer from
 * what they remember, which may be a little older.
 */
const SETTLED_MS = 10_000;

/** Reports that are compared with what is known at a time. */
const BATCH = 500;

/** Tells what is new of what a controller answers. */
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
   * Those that say something else than was reported last, each with an instant
   * after that; without those that would be refused. Where several things are
   * one target, and one of them says what was reported last, nothing was missed.
   *
   * @param told - all that the controller says
   * @param askedAt - what was reported since is newer than the answer
   * @returns at most {@link BATCH} at a time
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

  /** What is known where each event happened; without those that would be refused. */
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

/** The same text where the same is said of the same target. */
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
    // Whatever began has ended, or ends: that is what counts.
    (phase === event.phase || event.phase === 'Started')
  );
}

/** Whether the target has said it last, of any origin. */
export function isReported(event: SentEvent, known: Reported): boolean {
  return [known, ...(known.reports ?? [])].some(one => repeats(event, one));
}

/** @param said - all that the controller says */
function isNews(event: SentEvent, known: Reported, said: Set<string>): boolean {
  const { reports, revision } = known;
  const stands = said.has(saying(event, known));
  // Of several origins each has a report of its own. They outlast an unknown
  // revision, whose end is news although they say the same as before.
  return reports && (stands || reports.some(one => one.revision === revision))
    ? !isReported(event, known)
    : !stands && !repeats(event, known);
}

function isSettled({ receivedAt }: Reported, askedAt: Date): boolean {
  return Date.parse(receivedAt) <= askedAt.getTime() - SETTLED_MS;
}

/** The same id as long as nothing else is reported. */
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
