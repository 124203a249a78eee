import { LatestReport, Store } from '../../../database/Store';
import { isNews } from '../../reportResolver/observations';
import { ReportResolver } from '../../reportResolver/ReportResolver';
import { SentEvent } from '../formats';
import { stableId } from '../formats/text';
import { ConfiguredSender } from '../Sender';

/**
 * Grace period in which polling does not override a report. Controllers respond
 * from a cache, which may be slightly stale.
 */
const SETTLED_MS = 10_000;

/** Number of events compared with stored reports per batch. */
const BATCH_SIZE = 500;

/** Finds the polled events that differ from the stored reports. */
export class ChangeDetector {
  constructor(
    private readonly store: Pick<Store, 'readTargetReports'>,
    private readonly reports: Pick<ReportResolver, 'validate'>,
  ) {}

  /**
   * Yields the events that differ from the last report, each timestamped after
   * that report. Skips events that would be rejected.
   *
   * @param polled - all events of one poll
   * @param polledAt - start of the poll; reports received since then are newer
   * @returns batches of at most {@link BATCH_SIZE} events
   */
  async *detect(
    sender: ConfiguredSender,
    polled: SentEvent[],
    polledAt: Date,
  ): AsyncGenerator<SentEvent[]> {
    const byTarget = new Map(
      [...Map.groupBy(polled, targetKey).values()].map(all => [
        targetKey(all[0]),
        all,
      ]),
    );
    for (let start = 0; start < polled.length; start += BATCH_SIZE) {
      const compared = await this.#compare(
        sender,
        polled.slice(start, start + BATCH_SIZE),
      );
      yield compared
        .filter(
          ({ event, stored }) =>
            (!stored || isSettled(stored, polledAt)) &&
            isNews(event, byTarget.get(targetKey(event))!, stored),
        )
        .map(item => stampAfterReport(item, polledAt));
    }
  }

  /**
   * Pairs each event with its target's stored report. Skips events that would
   * be rejected.
   */
  async #compare(
    sender: ConfiguredSender,
    events: SentEvent[],
  ): Promise<Compared[]> {
    const validations = await this.reports.validate(events, sender);
    const possible = validations.flatMap((it, index) =>
      it.refused ? [] : [{ event: events[index], pipelineId: it.pipelineId }],
    );
    const stored = await this.store.readTargetReports(
      possible.map(({ event: { stage, target }, pipelineId }) => ({
        pipelineId,
        stage,
        target,
      })),
    );
    return possible.map((item, index) => ({ ...item, stored: stored[index] }));
  }
}

interface Compared<TEvent = SentEvent> {
  event: TEvent;
  pipelineId: string;
  stored?: LatestReport;
}

/** Returns a key that identifies the event's target. */
export function targetKey({ entityRef, pipeline, stage, target }: SentEvent) {
  return JSON.stringify([entityRef, pipeline, stage, target]);
}

function isSettled({ receivedAt }: LatestReport, polledAt: Date): boolean {
  return Date.parse(receivedAt) <= polledAt.getTime() - SETTLED_MS;
}

/**
 * Timestamps an event after the last report. Its ID is stable until the next
 * report.
 */
export function stampAfterReport(
  { event, pipelineId, stored }: Compared<Omit<SentEvent, 'id' | 'at'>>,
  polledAt: Date,
): SentEvent {
  const { stage, target, revision, phase } = event;
  const at = Math.max(
    polledAt.getTime(),
    stored ? Date.parse(stored.at) + 1 : 0,
  );
  return {
    ...event,
    id: stableId(pipelineId, stage, target, revision, phase, stored?.at),
    at: new Date(at).toISOString(),
  };
}
