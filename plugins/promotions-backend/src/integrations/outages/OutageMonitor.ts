import { MIN_ALERT_DELAY_MS } from '@promotions/backstage-plugin-promotions-common/internal';
import { OutageFact } from '../../database/outages/outages';
import { ownersOf } from '../../permissions/resources';
import { Audience } from '../notifications/Audience';
import { placeOf } from '../notifications/placeOf';
import { OUTAGE_KIND, outageNotification } from './outageNotification';
import { PipelineAccess } from '../../engine/PipelineAccess';

/**
 * A failure that begins this long after the last notification counts as a new outage.
 * Otherwise, one pipeline that fails permanently would hide all later outages of its host.
 */
const NEW_OUTAGE_AFTER_MS = 24 * 60 * 60_000;

/** Turns the stored facts about a shared system into one notification per outage. */
export class OutageMonitor {
  /**
   * An outage is measured from this time at the earliest, because nothing may
   * have polled before the backend started.
   */
  readonly #startedAt: number;

  constructor(
    private readonly access: PipelineAccess,
    private readonly audiences: Audience[],
  ) {
    this.#startedAt = access.now().getTime();
  }

  async check(): Promise<void> {
    const { store } = this.access;
    const now = this.access.now();
    const outages = [
      ...Map.groupBy(await store.listOutageFacts(), it => it.system).values(),
    ];
    const systems = outages.map(([{ system }]) => system);
    const stored = await store.syncOutages(systems, now);
    for (const facts of outages) {
      const { seenAt = Infinity, notifiedAt = -Infinity } =
        stored.get(facts[0].system) ?? {};
      // Require a failure that was confirmed after the alert delay had passed.
      // One that was last seen earlier may have ended since.
      const cause = facts.find(
        ({ since, confirmedAt = now.getTime() }) =>
          since > notifiedAt + NEW_OUTAGE_AFTER_MS &&
          confirmedAt - Math.max(since, seenAt, this.#startedAt) >=
            MIN_ALERT_DELAY_MS,
      );
      if (cause) {
        await this.#notify([cause, ...facts.filter(it => it !== cause)], now);
      }
    }
  }

  async #notify(facts: OutageFact[], now: Date): Promise<void> {
    const { store, configured } = this.access;
    const ids = new Set(facts.map(it => it.pipelineId));
    const pipelines = (await store.listStoredEntities()).filter(it =>
      ids.has(it.id),
    );
    if (pipelines.length === 0) {
      return;
    }
    const contacts = configured.contacts?.override ?? [];
    const owners = pipelines.flatMap(({ entity }) => ownersOf(entity));
    const recipients = [...new Set(contacts.length > 0 ? contacts : owners)];
    const data = {
      system: facts[0].system,
      notification: outageNotification(facts, pipelines, recipients),
      audiences: await this.#audiencesOf(facts, recipients),
    };
    await store.saveOutageAlert(
      facts[0],
      {
        at: now.toISOString(),
        kind: 'system.unavailable',
        actor: 'promotions',
        message: '',
        data,
      },
      now,
    );
  }

  /** Returns the IDs of the audiences that follow any of the affected places. */
  async #audiencesOf(facts: OutageFact[], recipients: string[]) {
    const wanted = this.audiences.filter(it => it.kinds.includes(OUTAGE_KIND));
    const found = wanted.filter(it => !it.follows && recipients.length > 0);
    const undecided = new Set(wanted.filter(it => it.follows));
    for (const { pipelineId, stage } of facts) {
      const place =
        undecided.size > 0 && (await placeOf(this.access, pipelineId, stage));
      for (const audience of undecided) {
        if (place && audience.follows?.(place)) {
          found.push(audience);
          undecided.delete(audience);
        }
      }
    }
    return found.map(({ id }) => id);
  }
}
