import { NotAllowedError } from '@backstage/errors';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import DataLoader from 'dataloader';
import { after, isReported, repeats } from '../events/polling/News';
import { EventReceiver } from '../events/EventReceiver';
import { checkedEvent, SentEvent } from '../events/formats';
import { messageOf as eventMessage } from '../events/formats/text';
import { Reported, Store } from '../../database/Store';
import { messageOf } from '../../lib/messageOf';
import { AskContext, askSource } from '../watcher/askSource';
import { StageWatch } from './healthChecks';
import type { Probe } from './probes';
import type { RevisionMatcher } from './RevisionMatcher';

interface Answer {
  askedAt: Date;
  asked: Awaited<ReturnType<typeof askSource>>;
}

type Place = Parameters<Store['readReported']>[0][number];

/**
 * Assigns at most one reporting watch to each target, because two could keep
 * contradicting each other. Watches in the document take precedence over those
 * of steps.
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
      return asked.askedBy === 'step'
        ? asked
        : {
            ...asked,
            couldReportFor: targets.filter(name => !reporterOf(name)),
          };
    }
    return reporterOf(target) === asked
      ? { ...asked, reportsFor: target }
      : asked;
  });
}

/**
 * Adds a hint but keeps the status, because events may report for the targets.
 */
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
 * Creates deployment events from the results of condition sources. Compares
 * them with the stored state, so a missed change does no harm.
 */
export class SeenDeployments {
  readonly #known: DataLoader<Place, Reported | undefined>;
  /**
   * The last report per target. Only one unknown revision is stored per target,
   * so the others would otherwise be reported on every probe.
   */
  readonly #told = new Map<string, Record<string, string>>();

  constructor(
    store: Pick<Store, 'readReported'>,
    private readonly receiver: Pick<EventReceiver, 'observe'>,
    private readonly matcher: Pick<
      RevisionMatcher,
      'select' | 'isCurrent' | 'isOverdue'
    >,
  ) {
    this.#known = new DataLoader(places => store.readReported([...places]), {
      cache: false,
      maxBatchSize: 500,
    });
  }

  /**
   * Queries the source and reports changes. A rejected report becomes the error
   * of the result.
   */
  async take(
    probe: Probe,
    ask: (fresh: boolean) => Promise<Answer>,
  ): Promise<Answer> {
    return this.#ifCurrent(probe, await this.#report(probe, ask));
  }

  async #report(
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
      if (!(await this.#news(probe, place, first))) {
        return first;
      }
      // Bypass this replica's cache, which may be older than another replica's
      // report.
      const confirmed = await ask(true);
      const news = await this.#news(probe, place, confirmed);
      if (news) {
        // The source has already passed the pipeline's grant checks.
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
      // The environment only accepts other senders, which report instead.
      if (probe.askedBy === 'step' && error instanceof NotAllowedError) {
        return first;
      }
      return {
        ...first,
        asked: {
          error: `Failed to report the deployment. ${messageOf(error)}`,
        },
      };
    }
  }

  forget(pipelineId: string) {
    this.#told.delete(pipelineId);
  }

  /** Discards a status that is about another version than the stage should run. */
  async #ifCurrent(probe: Probe, answer: Answer): Promise<Answer> {
    const { asked } = answer;
    if ('error' in asked || !asked.report.about) {
      return answer;
    }
    const { pipelineId, stage, watch } = probe;
    const { about, deployment } = asked.report;
    const isCurrent = await this.matcher.isCurrent(
      { pipelineId, stage, target: watch.target },
      about,
      watch.config,
    );
    if (isCurrent) {
      return answer;
    }
    const revisions = about.map(({ revision }) => revision).join(' and ');
    const report = {
      status: 'Unknown',
      reason: 'OtherRevision',
      message:
        isCurrent === undefined
          ? `Checking whether ${revisions} contains the promoted commit.`
          : `The deployed revision ${revisions} is not the promoted one.`,
      deployment,
    };
    return { ...answer, asked: { report } };
  }

  async #news(
    { askedBy, watch }: Probe,
    place: Place,
    { asked, askedAt }: Answer,
  ) {
    if ('error' in asked || !asked.report.deployment) {
      return undefined;
    }
    const { pipelineId, stage, target } = place;
    const { deployment, message = '', url } = asked.report;
    const revisions = await this.matcher.select(place, deployment);
    if (revisions.length === 0) {
      return undefined;
    }
    const known = await this.#known.load(place);
    // A step's health check leaves a target to another sender while that reports.
    if (
      askedBy === 'step' &&
      known?.sender?.startsWith(`${watch.uses}:`) === false &&
      !(await this.matcher.isOverdue(place, known))
    ) {
      return undefined;
    }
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
    // Report the same state again if another replica has contradicted it since.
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
