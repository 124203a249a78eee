import { NotAllowedError } from '@backstage/errors';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import {
  aboutOtherVersion,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import DataLoader from 'dataloader';
import { stampAfterReport } from '../events/polling/ChangeDetector';
import { parseEvent, SentEvent } from '../events/formats';
import { sanitizeMessage as eventMessage } from '../events/formats/text';
import { LatestReport, Store } from '../../database/Store';
import { EventSender } from '../../engine/callers';
import { messageOf } from '../../lib/messageOf';
import { querySource } from '../sources/querySource';
import {
  isManifestCommit,
  isNews,
  matches,
} from '../reportResolver/observations';
import { SeenReport } from '../reportResolver/RepeatDetector';
import type { RevisionMatcher } from '../reportResolver/RevisionMatcher';
import { Probe } from './Probe';

export interface QueryResult {
  queriedAt: Date;
  outcome: Awaited<ReturnType<typeof querySource>>;
}

type Place = Parameters<Store['readTargetReports']>[0][number];

export type Matcher = Pick<
  RevisionMatcher,
  'select' | 'isCurrent' | 'isOverdue' | 'checkImages'
>;

/** State and callbacks for interpreting the result of one probe. */
export interface ProbeSession {
  probe: Probe;
  /** ID of the version that the result is about. */
  version?: string;
  matcher: Matcher;
  /** Queries the source again, bypassing its cache. */
  queryFresh(): Promise<QueryResult>;
  /** Whether the deployment repeats the stored version of the probe's target. */
  isRepeat(seen: SeenReport): Promise<boolean>;
  /** @throws if the pipeline does not accept the events of the sender */
  report(sender: EventSender, events: SentEvent[]): Promise<void>;
}

/**
 * Adds a hint but keeps the status, because events may report for the targets.
 */
function withTargetHint(
  probeResult: QueryResult,
  { couldReportFor = [] }: Probe,
): QueryResult {
  const { outcome } = probeResult;
  if (
    'error' in outcome ||
    !outcome.report.deployment?.revisions.length ||
    couldReportFor.length === 0
  ) {
    return probeResult;
  }
  const hint = `This condition reports no deployments, because the stage has several targets. Set its \`target\` to ${couldReportFor.join(
    ' or ',
  )}.`;
  const message = `${hint} ${outcome.report.message ?? ''}`.trim();
  return {
    ...probeResult,
    outcome: { report: { ...outcome.report, message } },
  };
}

/**
 * Creates deployment events from the results of condition sources. Compares
 * them with the stored state, so a missed change does no harm.
 */
export class ObservedDeployments {
  readonly #stored: DataLoader<Place, LatestReport | undefined>;
  /** By target, the state that this replica reported last. */
  readonly #sent = new Cache<string>();

  constructor(store: Pick<Store, 'readTargetReports'>) {
    this.#stored = new DataLoader(
      places => store.readTargetReports([...places]),
      {
        cache: false,
        maxBatchSize: 500,
      },
    );
  }

  /**
   * Reports what the result of a probe has changed. A rejected report becomes the
   * error of the result.
   */
  async observe(
    session: ProbeSession,
    first: QueryResult,
  ): Promise<QueryResult> {
    const reported = await this.#report(session, first);
    return this.#ifCurrent(
      session,
      await this.#ifSameImages(session, reported),
    );
  }

  /** Call it if the reports of a probe may not have been stored. */
  forgetSent({ pipelineId, stage, reportsFor: target }: Probe): void {
    this.#sent.delete(JSON.stringify({ pipelineId, stage, target }));
  }

  /**
   * Replaces a healthy status if the workload runs another version's images. This applies to
   * a probe that reports for no target, so that no deployment report can show the mismatch.
   */
  async #ifSameImages(
    { probe, matcher, version }: ProbeSession,
    probeResult: QueryResult,
  ): Promise<QueryResult> {
    const { pipelineId, stage, reportsFor } = probe;
    const { outcome } = probeResult;
    if ('error' in outcome) {
      return probeResult;
    }
    const { status, deployment } = outcome.report;
    const verdict =
      !reportsFor && status === 'True' && deployment?.images
        ? await matcher.checkImages({ pipelineId, stage }, deployment, version)
        : undefined;
    if (verdict?.kind !== 'contradicted' && verdict?.kind !== 'undecided') {
      return probeResult;
    }
    const message =
      verdict.kind === 'contradicted'
        ? `The running image ${verdict.image} is not the promoted one.`
        : 'Waiting for the pods of another version to terminate.';
    const report = aboutOtherVersion(outcome.report, 'OtherImage', message);
    return { ...probeResult, outcome: { report: { ...report, deployment } } };
  }

  async #report(
    session: ProbeSession,
    first: QueryResult,
  ): Promise<QueryResult> {
    const { probe } = session;
    const { pipelineId, stage, reportsFor: target } = probe;
    if (!target) {
      return withTargetHint(first, probe);
    }
    const place = { pipelineId, stage, target };
    try {
      let result = first;
      let news = await this.#findNews(session, place, result);
      if (news) {
        // Bypass this replica's cache, which may be older than another
        // replica's report.
        result = await session.queryFresh();
        news = await this.#findNews(session, place, result);
      }
      if (news) {
        await session.report(news.sender, news.events);
        this.#sent.set(JSON.stringify(place), news.state);
      }
      return result;
    } catch (error) {
      // The environment accepts reports only from other senders. That is no error for
      // a step's health check, because those senders report the deployment instead.
      if (probe.askedBy === 'step' && error instanceof NotAllowedError) {
        return first;
      }
      return {
        ...first,
        outcome: {
          error: `Failed to report the deployment. ${messageOf(error)}`,
        },
      };
    }
  }

  /** Discards a status that is about another version than the stage should run. */
  async #ifCurrent(
    { probe, matcher }: ProbeSession,
    probeResult: QueryResult,
  ): Promise<QueryResult> {
    const { outcome } = probeResult;
    if ('error' in outcome || !outcome.report.about) {
      return probeResult;
    }
    const { pipelineId, stage, watch } = probe;
    const { about, deployment } = outcome.report;
    const isCurrent = await matcher.isCurrent(
      { pipelineId, stage, target: watch.target },
      about,
      watch.config,
    );
    if (isCurrent) {
      return probeResult;
    }
    const revisions = about.map(({ revision }) => revision).join(' and ');
    const report = aboutOtherVersion(
      outcome.report,
      'OtherRevision',
      isCurrent === undefined
        ? `Checking whether ${revisions} contains the promoted commit.`
        : `The deployed revision ${revisions} is not the promoted one.`,
    );
    return { ...probeResult, outcome: { report: { ...report, deployment } } };
  }

  async #findNews(
    { probe: { askedBy, watch }, matcher, isRepeat }: ProbeSession,
    place: Place,
    { outcome, queriedAt }: QueryResult,
  ) {
    if ('error' in outcome || !outcome.report.deployment) {
      return undefined;
    }
    const { deployment } = outcome.report;
    // The source has already passed the pipeline's grant checks.
    const sender = {
      name: `${watch.uses}:${deployment.place}`,
      mayReportFor: () => true,
    };
    const selected = await matcher.select(place, deployment);
    const stored =
      selected.length > 0 ? await this.#stored.load(place) : undefined;
    // If the target's last report came from another sender, a step's health check
    // reports only when that sender is overdue.
    if (
      askedBy === 'step' &&
      stored?.sender?.startsWith(`${watch.uses}:`) === false &&
      !(await matcher.isOverdue(place, stored))
    ) {
      return undefined;
    }
    const { phase, applied, diagnosis } = deployment;
    const all = selected.map(it => ({ ...it, phase, applied, diagnosis }));
    // Report the same state again if another replica has contradicted it since.
    const contrary = stored?.reports?.filter(
      report => !all.some(it => matches(it, report)),
    );
    const state = JSON.stringify([deployment, contrary ?? []]);
    const wereReported = this.#sent.get(JSON.stringify(place)) === state;
    if (!all.some(it => isNews(it, all, stored, wereReported))) {
      return undefined;
    }
    // Only the pipeline's other versions could explain these images.
    const [{ revision, imageMatch, expected }] = selected;
    // An external stage expects no version, so only the revision shows that an image has replaced it.
    const isReplaced = expected || deployment.images?.includes(revision);
    if (
      deployment.images &&
      imageMatch &&
      !isReplaced &&
      (await isRepeat({ ...deployment, images: undefined, imageMatch }))
    ) {
      return undefined;
    }
    const events = all.map(it =>
      eventOf(place, outcome.report, it, stored, queriedAt),
    );
    return { sender, events, state };
  }
}

function eventOf(
  { pipelineId, stage, target }: Place,
  { message = '', url, deployment }: ConditionReport,
  seen: Pick<
    SentEvent,
    'revision' | 'phase' | 'expected' | 'imageMatch' | 'applied' | 'diagnosis'
  >,
  stored: LatestReport | undefined,
  queriedAt: Date,
): SentEvent {
  const { revision, phase, ...details } = seen;
  const event = {
    pipeline: pipelineId,
    stage,
    target,
    revision,
    phase,
    message: eventMessage(message) || undefined,
    url,
  };
  const stamped = stampAfterReport({ event, pipelineId, stored }, queriedAt);
  return {
    ...parseEvent(stamped),
    ...details,
    ...(isManifestCommit(revision, deployment?.images) && {
      isManifestCommit: true,
    }),
  };
}
