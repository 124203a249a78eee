import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import DataLoader from 'dataloader';
import { after, isReported, repeats } from '../senders/asking/News';
import { EventReceiver } from '../senders/EventReceiver';
import { checkedEvent, SentEvent } from '../senders/formats';
import { messageOf as eventMessage } from '../senders/formats/text';
import { Reported, Store } from '../store/Store';
import { messageOf } from '../support/messageOf';
import { AskContext, askSource } from './askSource';
import { StageWatch } from './healthChecks';
import type { Probe } from './probes';

interface Answer {
  askedAt: Date;
  asked: Awaited<ReturnType<typeof askSource>>;
}

type Place = Parameters<Store['readReported']>[0][number];

/**
 * Says which watch reports for which target. One for each: two would
 * contradict each other without end.
 */
export function withReporters(
  { stages }: Pipeline,
  watches: StageWatch[],
  sources: Pick<AskContext, 'source'>,
): Array<Omit<Probe, 'pipelineId'>> {
  const taken = new Set<string>();
  return watches.map(asked => {
    const { stage, watch } = asked;
    const [only, another] =
      stages.find(({ name }) => name === stage)?.targets ?? [];
    const target = watch.target ?? (another ? undefined : only?.name);
    const key = `${stage}/${target}`;
    if (
      !target ||
      taken.has(key) ||
      !sources.source(watch.uses)?.reportsDeployments
    ) {
      return asked;
    }
    taken.add(key);
    return { ...asked, reportsFor: target };
  });
}

/**
 * Makes deployment events of what condition sources see. It is compared with
 * what is stored, so nothing depends on having seen a change happen.
 */
export class SeenDeployments {
  readonly #known: DataLoader<Place, Reported | undefined>;
  /** A target keeps one unknown revision only: others must not be news for ever. */
  readonly #told = new Map<string, string>();

  constructor(
    store: Pick<Store, 'readReported'>,
    private readonly receiver: Pick<EventReceiver, 'observe'>,
  ) {
    this.#known = new DataLoader(places => store.readReported([...places]), {
      cache: false,
      maxBatchSize: 500,
    });
  }

  /** Asks, and reports what is new. A report that is refused is the answer's error. */
  async take(
    probe: Probe,
    ask: (fresh: boolean) => Promise<Answer>,
  ): Promise<Answer> {
    const first = await ask(false);
    const { pipelineId, stage, reportsFor: target } = probe;
    if (!target) {
      return first;
    }
    const place = { pipelineId, stage, target };
    try {
      if (!(await this.#news(place, first))) {
        return first;
      }
      // The cache of this replica may be behind what another has reported.
      const confirmed = await ask(true);
      const news = await this.#news(place, confirmed);
      if (news) {
        // The grants of the pipeline have let the source look there.
        const sender = {
          name: `${probe.watch.uses}:${news.from}`,
          maySpeakFor: () => true,
        };
        for (const event of news.events) {
          await this.receiver.observe(sender, checkedEvent(event));
        }
        this.#told.set(news.key, news.said);
      }
      return confirmed;
    } catch (error) {
      return {
        ...first,
        asked: {
          error: `The deployment cannot be reported. ${messageOf(error)}`,
        },
      };
    }
  }

  async #news(place: Place, { asked, askedAt }: Answer) {
    if ('error' in asked || !asked.report.deployment?.revisions.length) {
      return undefined;
    }
    const { pipelineId, stage, target } = place;
    const { deployment, message = '', url } = asked.report;
    const known = await this.#known.load(place);
    const events = deployment.revisions.map(
      (revision): SentEvent =>
        after(
          {
            event: {
              pipeline: pipelineId,
              stage,
              target,
              revision,
              phase: deployment.phase,
              message: eventMessage(message) || undefined,
              url,
            },
            pipelineId,
            known,
          },
          askedAt,
        ),
    );
    const key = JSON.stringify(place);
    const said = JSON.stringify(deployment);
    const isKnown =
      known &&
      events.some(event => repeats(event, known)) &&
      (this.#told.get(key) === said ||
        events.every(event => isReported(event, known)));
    return isKnown ? undefined : { events, key, said, from: deployment.place };
  }
}
