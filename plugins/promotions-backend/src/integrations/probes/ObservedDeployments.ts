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
  readonly #reported: DataLoader<Place, LatestReport | undefined>;
  /**
   * The last report per target. Only one unknown revision is stored per target,
   * so the others would otherwise be reported on every probe.
   */
  readonly #lastReported = new Map<string, Record<string, string>>();
  /** By target, its last deployment if the images confirmed the version of its commit. */
  readonly #confirmed = new Cache<{ content: string; commit: string }>();

  constructor(
    store: Pick<Store, 'readTargetReports'>,
    private readonly receiver: Pick<EventReceiver, 'observe'>,
    private readonly matcher: Pick<
      RevisionMatcher,
      'select' | 'isCurrent' | 'isOverdue' | 'checkImages' | 'isPromoted'
    >,
  ) {
    this.#reported = new DataLoader(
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
      if (
        (await this.#reportIfConfirmed(probe, place, first, version)) ||
        !(await this.#findChanges(probe, place, first, version))
      ) {
        return first;
      }
      // Bypass this replica's cache, which may be older than another replica's
      // report.
      const confirmed = await runProbe(true);
      const changes = await this.#findChanges(probe, place, confirmed, version);
      if (changes) {
        const sender = senderOf(probe, changes.from);
        for (const { expected, imageMatch, ...event } of changes.events) {
          await this.receiver.observe(sender, {
            ...parseEvent(event),
            expected,
            imageMatch,
          });
        }
        this.#lastReported.set(pipelineId, {
          ...this.#lastReported.get(pipelineId),
          [changes.key]: changes.reportKey,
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
        outcome: {
          error: `Failed to report the deployment. ${messageOf(error)}`,
        },
      };
    }
  }

  forget(pipelineId: string) {
    this.#lastReported.delete(pipelineId);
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

  /**
   * Handles a deployment that differs from the confirmed one at most in its
   * commit, as after each push to a shared branch. It needs no snapshot, because
   * the resolver compares it, and no second read, because the images are the same.
   *
   * @returns false for any other deployment
   */
  async #reportIfConfirmed(
    probe: Probe,
    place: Place,
    result: ProbeResult,
    version: string | undefined,
  ): Promise<boolean> {
    const report =
      'report' in result.outcome ? result.outcome.report : undefined;
    const last = this.#confirmed.get(JSON.stringify(place));
    if (
      !report?.deployment ||
      !last ||
      last.content !== contentOf(report.deployment, version)
    ) {
      return false;
    }
    const { place: from, ...candidates } = report.deployment;
    const sender = senderOf(probe, from);
    const stored = await this.#reported.load(place);
    if (
      stored?.revision !== last.commit ||
      stored.phase !== 'Succeeded' ||
      stored.imageMatch !== 'confirmed' ||
      stored.sender !== sender.name ||
      stored.reports
    ) {
      return false;
    }
    const [revision] = candidates.revisions;
    if (revision !== last.commit) {
      const event = eventOf(
        place,
        report,
        { revision },
        stored,
        result.queriedAt,
      );
      await this.receiver.observe(sender, parseEvent(event), candidates);
      last.commit = revision;
    }
    return true;
  }

  async #findChanges(
    { askedBy, watch }: Probe,
    place: Place,
    { outcome, queriedAt }: ProbeResult,
    version: string | undefined,
  ) {
    if ('error' in outcome || !outcome.report.deployment) {
      return undefined;
    }
    const { pipelineId, stage, target } = place;
    const { deployment } = outcome.report;
    const revisions = await this.matcher.select(place, deployment);
    const content = contentOf(deployment, version);
    const [commit] = deployment.revisions;
    if (
      content &&
      isDeepStrictEqual(revisions, [
        { revision: commit, imageMatch: 'confirmed' },
      ])
    ) {
      this.#confirmed.set(JSON.stringify(place), { content, commit });
    } else {
      this.#confirmed.delete(JSON.stringify(place));
    }
    if (revisions.length === 0) {
      return undefined;
    }
    const reported = await this.#reported.load(place);
    // A step's health check leaves a target to another sender while that reports.
    if (
      askedBy === 'step' &&
      reported?.sender?.startsWith(`${watch.uses}:`) === false &&
      !(await this.matcher.isOverdue(place, reported))
    ) {
      return undefined;
    }
    const events = revisions.map(selected =>
      eventOf(place, outcome.report, selected, reported, queriedAt),
    );
    const key = `${stage}/${target}`;
    // Report the same state again if another replica has contradicted it since.
    const contrary = reported?.reports?.filter(
      report => !events.some(event => matches(event, report)),
    );
    const reportKey = JSON.stringify([deployment, contrary ?? []]);
    const isKnown = (stored: LatestReport) =>
      (this.#lastReported.get(pipelineId)?.[key] === reportKey &&
        events.some(event => matches(event, stored))) ||
      events.every(
        event =>
          !isNews(event, events, stored) &&
          // An old image that also survives the next release is news.
          (!event.expected || event.expected === stored.expected),
      );
    return reported && isKnown(reported)
      ? undefined
      : { events, key, reportKey, from: deployment.place };
  }
}

/** The source has already passed the pipeline's grant checks. */
function senderOf({ watch }: Probe, from: string) {
  return { name: `${watch.uses}:${from}`, mayReportFor: () => true };
}

function eventOf(
  { pipelineId, stage, target }: Place,
  { deployment, message = '', url }: ConditionReport,
  selected: Pick<SentEvent, 'revision' | 'expected' | 'imageMatch'>,
  stored: LatestReport | undefined,
  queriedAt: Date,
): SentEvent {
  const event = {
    pipeline: pipelineId,
    stage,
    target,
    ...selected,
    phase: deployment!.phase,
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
