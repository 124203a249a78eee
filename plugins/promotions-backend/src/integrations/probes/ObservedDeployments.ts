import { NotAllowedError } from '@backstage/errors';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import { commitOf } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  aboutOtherVersion,
  Cache,
  SeenDeployment,
} from '@promotions/backstage-plugin-promotions-node/engine';
import DataLoader from 'dataloader';
import { isDeepStrictEqual } from 'node:util';
import { stampAfterReport } from '../events/polling/ChangeDetector';
import { EventReceiver } from '../events/EventReceiver';
import { parseEvent, SentEvent } from '../events/formats';
import { sanitizeMessage as eventMessage } from '../events/formats/text';
import { LatestReport, Store } from '../../database/Store';
import { messageOf } from '../../lib/messageOf';
import { QueryContext, querySource } from '../sources/querySource';
import { attributeFailure } from './attributeFailure';
import { StageWatch } from '../../database/conditions/stageWatches';
import type { Probe } from './probes';
import { isNews, matches } from '../reportResolver/observations';
import type { RevisionMatcher } from '../reportResolver/RevisionMatcher';

interface ProbeResult {
  queriedAt: Date;
  outcome: Awaited<ReturnType<typeof querySource>>;
}

type Place = Parameters<Store['readTargetReports']>[0][number];

/** The stored report can lag behind a watch by this many commits. */
const MAX_CONFIRMED_COMMITS = 5;

/**
 * Assigns at most one reporting watch to each target, because two could keep
 * contradicting each other. Watches in the document take precedence over those
 * of steps.
 */
export function withReporters(
  { stages }: Pipeline,
  watches: StageWatch[],
  sources: Pick<QueryContext, 'source'>,
): Array<Omit<Probe, 'pipelineId'>> {
  const candidates = (['probe', 'step'] as const).flatMap(by =>
    watches.filter(
      ({ askedBy, watch }) =>
        askedBy === by && sources.source(watch.uses)?.reportsDeployments,
    ),
  );
  return watches.map(probe => {
    if (!candidates.includes(probe)) {
      return probe;
    }
    const targets =
      stages
        .find(({ name }) => name === probe.stage)
        ?.targets.map(({ name }) => name) ?? [];
    const targetOf = ({ watch }: StageWatch) =>
      watch.target ?? (targets.length === 1 ? targets[0] : undefined);
    const reporterOf = (name: string) =>
      candidates.find(
        item => item.stage === probe.stage && targetOf(item) === name,
      );
    const target = targetOf(probe);
    if (!target) {
      return probe.askedBy === 'step'
        ? probe
        : {
            ...probe,
            couldReportFor: targets.filter(name => !reporterOf(name)),
          };
    }
    return reporterOf(target) === probe
      ? { ...probe, reportsFor: target }
      : probe;
  });
}

/**
 * Adds a hint but keeps the status, because events may report for the targets.
 */
function withTargetHint(
  probeResult: ProbeResult,
  { couldReportFor = [] }: Probe,
): ProbeResult {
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
  /** By target, the deployment whose images confirmed its version, and its latest commits. */
  readonly #confirmed = new Cache<{ content: string; commits: string[] }>();

  constructor(
    store: Pick<Store, 'readTargetReports'>,
    private readonly receiver: Pick<EventReceiver, 'observe'>,
    private readonly matcher: Pick<
      RevisionMatcher,
      | 'select'
      | 'isCurrent'
      | 'isOverdue'
      | 'checkImages'
      | 'isPromoted'
      | 'findEarlierCommits'
    >,
  ) {
    this.#stored = new DataLoader(
      places => store.readTargetReports([...places]),
      {
        cache: false,
        maxBatchSize: 500,
      },
    );
  }

  /**
   * Queries the source and reports changes. A rejected report becomes the error
   * of the result.
   */
  async observe(
    probe: Probe,
    runProbe: (fresh: boolean) => Promise<ProbeResult>,
    version?: string,
  ): Promise<ProbeResult> {
    const reported = await this.#report(probe, runProbe, version);
    const result = await this.#ifCurrent(
      probe,
      await this.#ifSameImages(probe, reported, version),
    );
    if ('error' in result.outcome) {
      return result;
    }
    const { pipelineId, stage, watch } = probe;
    const place = { pipelineId, stage, target: watch.target };
    const report = await attributeFailure(
      this.matcher,
      place,
      result.outcome.report,
      version,
    );
    return { ...result, outcome: { report } };
  }

  /**
   * Without a target to report for, only the status can show that the healthy
   * workload runs another version.
   */
  async #ifSameImages(
    { pipelineId, stage, reportsFor }: Probe,
    probeResult: ProbeResult,
    version: string | undefined,
  ): Promise<ProbeResult> {
    const { outcome } = probeResult;
    if ('error' in outcome) {
      return probeResult;
    }
    const { status, deployment } = outcome.report;
    const verdict =
      !reportsFor && status === 'True' && deployment?.images
        ? await this.matcher.checkImages(
            { pipelineId, stage },
            deployment,
            version,
          )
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
    probe: Probe,
    runProbe: (fresh: boolean) => Promise<ProbeResult>,
    version: string | undefined,
  ): Promise<ProbeResult> {
    const first = await runProbe(false);
    const { pipelineId, stage, reportsFor: target } = probe;
    if (!target) {
      return withTargetHint(first, probe);
    }
    const place = { pipelineId, stage, target };
    try {
      let result = first;
      let news = await this.#findNews(probe, place, result, version);
      if (news && !news.candidates) {
        // Bypass this replica's cache, which may be older than another
        // replica's report.
        result = await runProbe(true);
        news = await this.#findNews(probe, place, result, version);
      }
      if (news) {
        const { sender, events, candidates, state } = news;
        for (const {
          expected,
          imageMatch,
          applied,
          diagnosis,
          ...event
        } of events) {
          const parsed = {
            ...parseEvent(event),
            expected,
            imageMatch,
            applied,
            diagnosis,
          };
          await this.receiver.observe(sender, parsed, candidates);
        }
        this.#sent.set(JSON.stringify(place), state);
      }
      return result;
    } catch (error) {
      // The environment only accepts other senders, which report instead.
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
    probe: Probe,
    probeResult: ProbeResult,
  ): Promise<ProbeResult> {
    const { outcome } = probeResult;
    if ('error' in outcome || !outcome.report.about) {
      return probeResult;
    }
    const { pipelineId, stage, watch } = probe;
    const { about, deployment } = outcome.report;
    const isCurrent = await this.matcher.isCurrent(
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
    { askedBy, watch }: Probe,
    place: Place,
    { outcome, queriedAt }: ProbeResult,
    version: string | undefined,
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
    const { selected, stored, candidates } = await this.#select(
      place,
      deployment,
      { sender: sender.name, version },
    );
    // A step's health check leaves a target to another sender while that reports.
    if (
      askedBy === 'step' &&
      stored?.sender?.startsWith(`${watch.uses}:`) === false &&
      !(await this.matcher.isOverdue(place, stored))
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
    const events = all.map(it =>
      eventOf(place, outcome.report, it, stored, queriedAt),
    );
    return { sender, events, candidates, state };
  }

  /**
   * Selects the revisions to report. After each push to a shared branch, only
   * the commit differs from the confirmed deployment. That needs no snapshot and
   * no second read: the resolver gets the `candidates`, and compares them.
   */
  async #select(
    place: Place,
    deployment: SeenDeployment,
    { sender, version }: { sender: string; version?: string },
  ) {
    const key = JSON.stringify(place);
    const content = contentOf(deployment, version);
    const [revision] = deployment.revisions;
    const last = this.#confirmed.get(key);
    if (last && last.content === content) {
      const stored = await this.#stored.load(place);
      if (
        stored?.phase === 'Succeeded' &&
        stored.imageMatch === 'confirmed' &&
        stored.sender === sender &&
        !stored.reports &&
        last.commits.includes(stored.revision)
      ) {
        const commits = new Set([...last.commits, revision]);
        last.commits = [...commits].slice(-MAX_CONFIRMED_COMMITS);
        const { place: _, ...candidates } = deployment;
        return { selected: [{ revision }], stored, candidates };
      }
    }
    const selected = await this.matcher.select(place, deployment);
    if (
      content &&
      isDeepStrictEqual(selected, [{ revision, imageMatch: 'confirmed' }])
    ) {
      this.#confirmed.set(key, { content, commits: [revision] });
    } else {
      this.#confirmed.delete(key);
    }
    const stored =
      selected.length > 0 ? await this.#stored.load(place) : undefined;
    return { selected, stored };
  }
}

function eventOf(
  { pipelineId, stage, target }: Place,
  { message = '', url }: ConditionReport,
  seen: Pick<
    SentEvent,
    'revision' | 'phase' | 'expected' | 'imageMatch' | 'applied' | 'diagnosis'
  >,
  stored: LatestReport | undefined,
  queriedAt: Date,
): SentEvent {
  const event = {
    pipeline: pipelineId,
    stage,
    target,
    ...seen,
    message: eventMessage(message) || undefined,
    url,
  };
  return stampAfterReport({ event, pipelineId, stored }, queriedAt);
}

/** Serializes the deployment of one commit, except that commit. */
function contentOf(deployment: SeenDeployment, version: string | undefined) {
  const [revision, ...others] = deployment.revisions;
  return others.length === 0 && commitOf(revision ?? '')
    ? JSON.stringify([deployment, version]).replaceAll(revision, '')
    : undefined;
}
