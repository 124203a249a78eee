import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { lookupFor } from '../../planner/pass/deployments/resolveRevision';
import { querySnapshot } from '../../engine/changePipeline';
import { EventSender } from '../../engine/callers';
import { EventReceiver } from '../events/EventReceiver';
import { SentEvent } from '../events/formats';
import { pendingEvent } from '../reportResolver/EventIntake';
import { ProbeBatches } from './ProbeBatches';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

/**
 * The snapshot that a probe reads once, and the reports that its write will
 * apply. A lost report is observed again by the next probe, so reports are stored
 * as events only if git must be read to resolve them.
 */
export class ProbeReports {
  readonly events: PendingEvent[] = [];
  #snapshot?: Promise<EngineSnapshot | undefined>;

  constructor(
    private readonly access: PipelineAccess,
    private readonly batches: ProbeBatches,
    private readonly receiver: Pick<EventReceiver, 'authorize' | 'observe'>,
    private readonly pipelineId: string,
  ) {}

  /** Undefined unless the probe has needed one. */
  get snapshot(): Promise<EngineSnapshot | undefined> | undefined {
    return this.#snapshot;
  }

  /** Call it after storing an input that does not change the pipeline's revision. */
  discardSnapshot(): void {
    this.#snapshot = undefined;
  }

  /** See `queryPipeline`. */
  async query<T>(
    query: (snapshot: EngineSnapshot) => T | Promise<T>,
  ): Promise<T | undefined> {
    const { access, pipelineId } = this;
    this.#snapshot ??= this.batches.readSnapshot(pipelineId);
    const snapshot = await this.#snapshot;
    return snapshot && querySnapshot(access, snapshot, query);
  }

  /** @throws if the pipeline does not accept the events of the sender */
  async add(sender: EventSender, events: SentEvent[]): Promise<void> {
    const needsGit = await this.query(snapshot =>
      events.some(({ revision = '', ...place }) =>
        lookupFor({ ...snapshot, readings: undefined }, { ...place, revision }),
      ),
    );
    for (const event of events) {
      if (needsGit) {
        await this.receiver.observe(sender, event);
        this.discardSnapshot();
      } else {
        await this.receiver.authorize(sender, event);
        this.access.telemetry?.count('events', { outcome: 'accepted' });
        const receivedAt = new Date(
          Math.min(Date.parse(event.at), this.access.now().getTime()),
        );
        this.events.push(pendingEvent({ event, sender, receivedAt }));
      }
    }
  }
}
