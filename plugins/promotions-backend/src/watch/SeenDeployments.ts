import {
  Pipeline,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common';
import { SeenDeployment } from '@promotions/backstage-plugin-promotions-node';
import DataLoader from 'dataloader';
import { after, isReported, repeats } from '../senders/asking/News';
import { EventReceiver } from '../senders/EventReceiver';
import { checkedEvent, SentEvent } from '../senders/formats';
import { messageOf as eventMessage } from '../senders/formats/text';
import { Reported, Store } from '../store/Store';
import { messageOf } from '../support/messageOf';
import { AskContext, askSource } from './askSource';
import { failedAmong } from './failedAmong';
import { StageWatch } from './healthChecks';
import type { Probe } from './probes';

interface Answer {
  askedAt: Date;
  asked: Awaited<ReturnType<typeof askSource>>;
}

type Place = Parameters<Store['readReported']>[0][number];

/**
 * Says which watch reports for which target. One for each: two would
 * contradict each other without end. The document stands before steps.
 */
export function withReporters(
  { stages }: Pipeline,
  watches: StageWatch[],
  sources: Pick<AskContext, 'source'>,
): Array<Omit<Probe, 'pipelineId'>> {
  const able = (['probe', 'step'] as const).flatMap(by =>
    watches.filter(
      ({ askedBy, watch }) =>
        askedBy === by && sources.source(watch.uses)?.reportsDeployments,
    ),
  );
  return watches.map(asked => {
    if (!able.includes(asked)) {
      return asked;
    }
    const targets =
      stages
        .find(({ name }) => name === asked.stage)
        ?.targets.map(({ name }) => name) ?? [];
    const targetOf = ({ watch }: StageWatch) =>
      watch.target ?? (targets.length === 1 ? targets[0] : undefined);
    const reporterOf = (name: string) =>
      able.find(one => one.stage === asked.stage && targetOf(one) === name);
    const target = targetOf(asked);
    if (!target) {
      return {
        ...asked,
        couldReportFor: targets.filter(name => !reporterOf(name)),
      };
    }
    return reporterOf(target) === asked
      ? { ...asked, reportsFor: target }
      : asked;
  });
}

/** The status stands: events may report for the targets. */
function withTargetHint(
  answer: Answer,
  { couldReportFor = [] }: Probe,
): Answer {
  const { asked } = answer;
  if (
    'error' in asked ||
    !asked.report.deployment?.revisions.length ||
    couldReportFor.length === 0
  ) {
    return answer;
  }
  const hint = `This condition reports no deployments, because the stage has several targets. Set its \`target\` to ${couldReportFor.join(
    ' or ',
  )}.`;
  const message = `${hint} ${asked.report.message ?? ''}`.trim();
  return { ...answer, asked: { report: { ...asked.report, message } } };
}

/**
 * Makes deployment events of what condition sources see. It is compared with
 * what is stored, so nothing depends on having seen a change happen.
 */
export class SeenDeployments {
  readonly #known: DataLoader<Place, Reported | undefined>;
  /** A target keeps one unknown revision only: others must not be news for ever. */
  readonly #told = new Map<string, Record<string, string>>();

  constructor(
    store: Pick<Store, 'readReported'>,
    private readonly receiver: Pick<EventReceiver, 'observe'>,
    private readonly snapshotOf: (
      pipelineId: string,
    ) => Promise<PipelineSnapshot | undefined>,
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
      return withTargetHint(first, probe);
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
        this.#told.set(pipelineId, {
          ...this.#told.get(pipelineId),
          [news.key]: news.said,
        });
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

  forget(pipelineId: string) {
    this.#told.delete(pipelineId);
  }

  async #revisionsOf(
    place: Place,
    { revisions, phase, suspects }: SeenDeployment,
    now: Date,
  ): Promise<string[]> {
    if (phase !== 'Failed' || !suspects?.length) {
      return revisions;
    }
    const snapshot = await this.snapshotOf(place.pipelineId);
    const failed = snapshot && failedAmong(snapshot, place, suspects, now);
    return failed ? [failed] : [];
  }

  async #news(place: Place, { asked, askedAt }: Answer) {
    if ('error' in asked || !asked.report.deployment) {
      return undefined;
    }
    const { pipelineId, stage, target } = place;
    const { deployment, message = '', url } = asked.report;
    const revisions = await this.#revisionsOf(place, deployment, askedAt);
    if (revisions.length === 0) {
      return undefined;
    }
    const known = await this.#known.load(place);
    const events = revisions.map(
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
    const key = `${stage}/${target}`;
    // What another replica has reported since makes the same words news again.
    const contrary = known?.reports?.filter(
      report => !events.some(event => repeats(event, report)),
    );
    const said = JSON.stringify([deployment, contrary ?? []]);
    const isKnown =
      known &&
      events.some(event => repeats(event, known)) &&
      (this.#told.get(pipelineId)?.[key] === said ||
        events.every(event => isReported(event, known)));
    return isKnown ? undefined : { events, key, said, from: deployment.place };
  }
}
