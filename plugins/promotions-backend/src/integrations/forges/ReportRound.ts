import { LoggerService } from '@backstage/backend-plugin-api';
import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  ForgeBusyError,
  ForgeCall,
  ForgeDeployment,
  ForgeProvider,
  isTerminal,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  backoffDelay,
  escapeForgeText,
  isRollbackPromotion,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionLink } from '../notifications/links';
import { withTimeout } from '../../lib/timeout';
import { Outbounds, stagesOf } from '../../outbound';
import {
  LeasedStage,
  REPORT_LEASE_MS,
  Report,
  ReportStore,
  RoundResult,
} from '../../database/forges/ReportStore';
import { LeaseLostError, WatchedSnapshot } from '../../database/Store';
import { messageOf } from '../../lib/messageOf';
import {
  currentOf,
  SUCCESS,
  DesiredState,
  desiredStateOf,
} from './desiredState';

const BACKOFF = { initialMs: 2_000, maxMs: 5 * 60_000 };
/** Delay after a terminal error, since the credentials may be renewed. */
const REFUSED_RETRY_MS = 15 * 60_000;
const GIVE_UP_MS = 7 * 24 * 60 * 60_000;
/** Expires well before another replica can take over the lease. */
const CALL_TIMEOUT_MS = REPORT_LEASE_MS / 2;

export interface ReportOptions {
  store: ReportStore;
  forges: readonly ForgeProvider[];
  outbounds: Pick<Outbounds, 'outboundFor' | 'forgeEnvironment'>;
  uiBaseUrl: string;
  now(): Date;
  logger: LoggerService;
}

/**
 * Syncs the deployments of one stage with the current state of their
 * promotions. The oldest goes first, because forges treat the newest as active.
 */
export class ReportRound {
  readonly #end: RoundResult = { failed: false, pauseMs: 0, finished: [] };
  /** Repositories that failed with a transient error. */
  readonly #unavailable = new Set<string>();

  constructor(
    private readonly options: ReportOptions & { signal: AbortSignal },
    private readonly lease: LeasedStage,
    private readonly snapshot: WatchedSnapshot,
    private readonly reports: Report[],
  ) {}

  async run(): Promise<RoundResult> {
    const current = currentOf(
      this.reports,
      this.snapshot.current
        .filter(({ stage }) => stage === this.lease.stage)
        .map(({ freight }) => freight),
    );
    for (const report of this.reports) {
      const desired = this.#isDropped(report)
        ? undefined
        : desiredStateOf(report, current.has(report));
      if (
        desired &&
        desired.state !== report.progress.told &&
        !this.#unavailable.has(repositoryKeyOf(report))
      ) {
        await this.#sync(report, desired).catch(error =>
          this.#failed(report, error),
        );
      }
      if (!desired || (desired.state !== 'running' && !current.has(report))) {
        this.#end.finished.push(report.subject.deployment.key);
      }
    }
    return this.#end;
  }

  #isDropped(report: Report): boolean {
    const { subject, progress } = report;
    const isOvertaken =
      !progress.id &&
      this.reports
        .slice(this.reports.indexOf(report) + 1)
        .some(
          later =>
            later.progress.id &&
            repositoryKeyOf(later) === repositoryKeyOf(report),
        );
    return (
      progress.givenUp ||
      isOvertaken ||
      !this.options.outbounds.forgeEnvironment(
        this.snapshot.entity,
        subject.stageEnvironment,
        subject.repository,
      )
    );
  }

  async #sync(report: Report, desired: DesiredState): Promise<void> {
    const { subject, progress } = report;
    const forge = this.options.forges.find(item =>
      item.handles(subject.repository),
    )?.deployments;
    if (!forge) {
      throw new TerminalError(
        'No installed module can report deployments to this repository. Ask an administrator to install the module for its forge and to configure the integration of its host.',
      );
    }
    // Report the success first if the forge missed it while unavailable.
    const states =
      desired.state === 'inactive' && progress.told !== 'success'
        ? [SUCCESS, desired]
        : [desired];
    for (const state of states) {
      const deployment = this.#deploymentOf(report, state);
      if (!progress.id && progress.attempted) {
        const found = await this.#call(report, call =>
          forge.find(call, deployment),
        );
        progress.id = found.find(
          id =>
            !this.reports.some(
              other =>
                other.progress.id === id &&
                repositoryKeyOf(other) === repositoryKeyOf(report),
            ),
        );
      }
      progress.attempted = true;
      const id =
        progress.id ??
        (await this.#call(report, call => forge.create(call, deployment)));
      progress.id = id;
      // If the response is lost, the forge may have either state.
      progress.told = state.state === 'inactive' ? progress.told : undefined;
      await this.#call(report, call => forge.update(call, id, deployment));
      progress.told = state.state;
    }
    const note = progress.failingSince
      ? {
          kind: 'forge.reported' as const,
          message: `${nameOf(report)} is up to date again.`,
        }
      : undefined;
    delete progress.failingSince;
    await this.options.store.save(this.lease, report, note);
  }

  /**
   * Saves the progress first, which fails if the lease on the stage was lost.
   */
  async #call<T>(
    report: Report,
    request: (call: ForgeCall) => Promise<T>,
  ): Promise<T> {
    const { store, outbounds } = this.options;
    const { repository: url, stageEnvironment } = report.subject;
    this.options.signal.throwIfAborted();
    await store.save(this.lease, report);
    const outbound = outbounds.outboundFor(this.snapshot.entity, {
      for: {
        pipeline: stagesOf(this.snapshot).pipeline,
        belongsTo: async () => new Set([stageEnvironment]),
      },
    });
    const controller = new AbortController();
    const signal = AbortSignal.any([this.options.signal, controller.signal]);
    return withTimeout(CALL_TIMEOUT_MS, async () =>
      request({ repository: await outbound.repository(url), outbound, signal }),
    ).finally(() => controller.abort());
  }

  async #failed(report: Report, error: unknown): Promise<void> {
    const { store, now, logger, signal } = this.options;
    if (error instanceof LeaseLostError) {
      throw error;
    }
    const end = this.#end;
    end.failed = true;
    // A terminal error, such as an unknown commit, does not block later
    // reports.
    if (!isTerminal(error)) {
      this.#unavailable.add(repositoryKeyOf(report));
      end.pauseMs = Math.max(
        end.pauseMs,
        error instanceof ForgeBusyError
          ? error.retryAfterMs
          : backoffDelay(this.lease.failures, BACKOFF),
      );
    }
    end.retryInMs = this.#unavailable.size > 0 ? end.pauseMs : REFUSED_RETRY_MS;
    if (signal.aborted) {
      return;
    }
    const { progress } = report;
    const isFirst = !progress.failingSince;
    progress.failingSince ??= now().toISOString();
    progress.givenUp =
      now().getTime() - Date.parse(progress.failingSince) >= GIVE_UP_MS;
    if (isFirst || progress.givenUp) {
      const message = `${nameOf(report)} could not be reported${
        isFirst ? '; will retry' : ' for a week; giving up'
      }. ${messageOf(error).replaceAll('\0', '').slice(0, 1_000)}`;
      logger.warn(`Pipeline ${this.lease.pipelineId}: ${message}`);
      await store.save(this.lease, report, {
        kind: 'forge.unreported',
        message,
      });
    }
  }

  #deploymentOf(
    { subject, promotion }: Report,
    { state, suffix, rollbackSuffix = suffix }: DesiredState,
  ): ForgeDeployment {
    const version = escapeForgeText(subject.version, 'plain').slice(0, 100);
    return {
      ...subject.deployment,
      state,
      description: isRollbackPromotion(promotion)
        ? `Rollback to ${version} ${rollbackSuffix}`
        : `${version} ${suffix}`,
      url:
        this.options.uiBaseUrl.replace(/\/+$/, '') +
        promotionLink(subject.promotionId),
    };
  }
}

function repositoryKeyOf({ subject }: Report): string {
  return repositoryKey(subject.repository);
}

function nameOf({ subject }: Report): string {
  return `The deployment of ${
    subject.version
  } in the repository ${repositoryName(subject.repository)}`;
}
