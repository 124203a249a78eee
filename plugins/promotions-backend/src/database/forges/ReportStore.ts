import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { ENGINE_ACTOR } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { Database } from '../database';
import { leaseTime } from '../leases/leaseClock';
import { keyIn } from '../sql/dialect';
import { writeOutbox } from '../outbox/outbox';
import { getPromotion } from '../promotions/promotions';
import {
  PromotionOutcome,
  readPromotionOutcomes,
} from '../promotions/releases';
import { fromJson, toJson } from '../sql/rows';
import { readWatched } from '../snapshots/watchedSnapshot';
import { LeaseLostError, WatchedSnapshot } from '../types';
import { appendTimeline } from '../history/timeline';
import { CHANGED, ReportProgress } from '../outbox/forgeReports';
import { ReportSubject } from '../types/changes';

/** Duration of the reporting lease on a stage, renewed by every write. */
export const REPORT_LEASE_MS = 60_000;

export interface LeasedStage {
  pipelineId: string;
  stage: string;
  fence: number;
  /** Number of consecutive rounds with a failed report. */
  failures: number;
}

export interface Report extends PromotionOutcome {
  subject: ReportSubject;
  progress: ReportProgress;
  /** Absent once the promotion is archived. */
  promotion?: Promotion;
}

export interface RoundResult {
  failed: boolean;
  /**
   * Delay until the next round. If absent, the next round waits for the stage
   * to change.
   */
  retryInMs?: number;
  /** Minimum delay, even if the stage changes. */
  pauseMs: number;
  /** Keys of the deployments that have nothing left to report. */
  finished: string[];
}

/** Stores the progress of reports to forges, and the lease on each stage. */
export class ReportStore {
  constructor(
    private readonly database: Database,
    private readonly now: () => Date,
  ) {}

  /** Leases a due stage. The stage stays due, in case this process dies. */
  async claim(): Promise<LeasedStage | undefined> {
    return this.database.single(async tx => {
      const due = () =>
        tx('forge_stages')
          .where('due_at', '<=', this.#in(tx, 0))
          .where('held_until', '<=', this.#in(tx, 0));
      const candidates = await due()
        .orderBy('due_at')
        .limit(10)
        .select('pipeline_id', 'stage');
      for (const item of candidates) {
        const [claimed] = await due()
          .where(item)
          .update({
            due_at: this.#in(tx, 0),
            held_until: this.#in(tx, REPORT_LEASE_MS),
            fence: tx.raw('fence + 1'),
          })
          .returning<Array<Pick<LeasedStage, 'fence' | 'failures'>>>([
            'fence',
            'failures',
          ]);
        if (claimed) {
          return {
            pipelineId: item.pipeline_id,
            stage: item.stage,
            ...claimed,
          };
        }
      }
      return undefined;
    });
  }

  /** Reads a consistent snapshot, with the reports in start order. */
  async read(
    lease: LeasedStage,
  ): Promise<{ snapshot?: WatchedSnapshot; reports: Report[] }> {
    return this.database.read(async tx => {
      const rows = await deploymentsOf(tx, lease).orderBy(['revision', 'key']);
      const reports: Report[] = [];
      for (const row of rows) {
        const subject = fromJson<ReportSubject>(row.subject);
        const promotion = (await getPromotion(tx, subject.promotionId))
          ?.promotion;
        reports.push({ subject, progress: fromJson(row.progress), promotion });
      }
      const followed = await readPromotionOutcomes(
        tx,
        lease.pipelineId,
        reports.flatMap(item => item.promotion ?? []),
      );
      return {
        snapshot: await readWatched(tx, lease.pipelineId),
        reports: reports.map(item => ({
          ...item,
          ...followed.get(item.subject.promotionId),
        })),
      };
    });
  }

  /**
   * Saves the progress and renews the lease.
   *
   * @param note - entry to add to the timeline
   * @throws LeaseLostError
   */
  async save(
    lease: LeasedStage,
    { subject, progress }: Report,
    note?: { kind: 'forge.reported' | 'forge.unreported'; message: string },
  ): Promise<void> {
    const { pipelineId, stage } = lease;
    const hasLease = await this.database.write(async tx => {
      if (
        !(await stageOf(tx, lease).update({
          held_until: this.#in(tx, REPORT_LEASE_MS),
        }))
      ) {
        return false;
      }
      await deploymentsOf(tx, lease)
        .where({ key: subject.deployment.key })
        .update({ progress: toJson(progress) });
      if (note) {
        const now = this.now();
        const { promotionId, freight } = subject;
        const entry = {
          ...note,
          at: now.toISOString(),
          actor: ENGINE_ACTOR,
          stage,
          promotionId,
          freight,
        };
        const entries = await appendTimeline(tx, pipelineId, [entry], now);
        await writeOutbox(tx, [{ pipelineId, entries }], now);
      }
      return true;
    });
    if (!hasLease) {
      throw new LeaseLostError(
        `Another replica has taken over reporting for stage ${stage}.`,
      );
    }
  }

  async release(lease: LeasedStage, result: RoundResult): Promise<void> {
    await this.database.write(async tx => {
      await stageOf(tx, lease).update({
        held_until: this.#in(tx, result.pauseMs),
        failures: result.failed ? lease.failures + 1 : 0,
      });
      const isUnchanged = await stageOf(tx, lease)
        .whereNot({ due_at: CHANGED })
        .update({
          due_at:
            result.retryInMs === undefined
              ? null
              : this.#in(tx, result.retryInMs),
        });
      // Keep finished deployments while another is still to be created: their
      // IDs are needed to distinguish it from them.
      if (isUnchanged && !result.failed) {
        await deploymentsOf(tx, lease)
          .where(keyIn(tx, 'key', result.finished))
          .delete();
      }
    });
  }

  #in(tx: Knex, ms: number): Knex.Raw {
    return leaseTime(tx, this.now(), ms);
  }
}

function stageOf(tx: Knex, { pipelineId, stage, fence }: LeasedStage) {
  return tx('forge_stages').where({ pipeline_id: pipelineId, stage, fence });
}

function deploymentsOf(tx: Knex, { pipelineId, stage }: LeasedStage) {
  return tx('forge_deployments').where({ pipeline_id: pipelineId, stage });
}
