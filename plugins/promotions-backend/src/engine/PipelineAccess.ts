import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { PipelineChanges, Store } from '../database/Store';
import { Telemetry } from '../lib/telemetry/Telemetry';
import { EngineSnapshot, RulesAccess } from './administration/rules';
import { InputRefresher } from './InputRefresher';
import { SetupChecks } from './setup';
import { Registry } from './registry';
import { ForgeReports } from '../database/types/changes';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { Pass } from '../planner/pass/planPass';

/** Dependencies for reading and writing a pipeline. */
export interface PipelineAccess extends RulesAccess {
  store: Store;
  registry: RulesAccess['registry'] & Pick<Registry, 'steps'>;
  /** Absent if deployments are not reported to any Git host. */
  forges?: {
    reportsOf(
      after: PipelineSnapshot,
      changes: PipelineChanges,
    ): ForgeReports | undefined;
    wake(): void;
  };
  now: () => Date;
  telemetry?: Pick<Telemetry, 'count' | 'timed' | 'traceOf'>;
  /** Maximum number of conditions reported per stage. Defaults to 200. */
  conditionsPerStage?: number;
  /** Called after every write. */
  written(pipelineId: string, planned: FollowUpWork): void;
  /** Returns the cached results of the pipeline's commit lookups. */
  readings?(pipelineId: string): PipelineSnapshot['readings'];
  /** Says whether one commit descends from another. */
  comparer?: {
    compare(request: {
      snapshot: EngineSnapshot;
      repository: string;
      from: string;
      to: string;
      limit: number;
    }): Promise<
      | { direction: string }
      | { message: string; unfinished?: true; transient?: true }
    >;
  };
  /** Absent if this is the only replica. */
  hasReplicaWithoutTrains?(): Promise<boolean>;
  refresher?: InputRefresher;
  setup?: SetupChecks;
}

/**
 * Follow-up work planned by a write. Work that is due now was already queued by
 * the write itself.
 */
export interface FollowUpWork extends Pick<Pass, 'wakeAt'> {
  /** The checks to run now. */
  checks: Pass['asks'];
  /** The commits to look up in repositories. */
  lookups: Pass['questions'];
  /** The failing stages whose changes must be read. */
  stagesToRead: string[];
  /** The pipeline after the write. */
  snapshot: PipelineSnapshot;
  /** Stages whose conditions may now refer to a different version. */
  stagesToProbe: string[];
  /** The promotions that the write started. */
  started: Promotion[];
  /** Set if promotions may start once the pipeline's inputs are reread. */
  refreshing?: Promise<unknown>;
}
