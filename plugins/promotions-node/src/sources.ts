import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Artifact,
  Freight,
  Stage,
  Target,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { Outbound, OutboundNeeds } from './outbound';
import { OutsideRevision } from './steps';

/** @public */
export interface SourceContext<TConfig> {
  /** With `${{ }}` rendered, including secrets, which are masked in all output. */
  config: TConfig;
  pipeline: { id: string; name: string; entityRef: string };
  entity: Record<string, unknown>;
  /** The stage of the condition or `check` gate. Absent for subscriptions. */
  stage?: Pick<Stage, 'name' | 'description' | 'labels' | 'targets'>;
  /** The target, if the condition names one. */
  target?: Target;
  /**
   * The versions that the stage should run: one per origin, the last to enter
   * first, and none while the stage is empty. In a `check` gate, the candidate.
   * Absent for subscriptions.
   */
  freight?: Freight[];
  /** In a `check` gate: the freight that is to enter the stage. */
  candidate?: Freight;
  logger: LoggerService;
  signal: AbortSignal;
  outbound: Outbound;
  /** Of a condition of a stage; absent for checks and subscriptions. */
  watch?: WatchedCondition;
}

/** For condition sources that learn of changes by themselves. @public */
export interface WatchedCondition {
  /** The same each time that this condition is asked for. */
  key: string;
  /** Has it asked for again at once. May be kept for later; never rejects. */
  changed(): Promise<void>;
  /** The answer must not come from a cache: a deployment is to be confirmed. */
  fresh?: boolean;
}

/** What runs on a target now. It becomes a deployment event if it is new. @public */
export interface SeenDeployment {
  /** Where it was seen. The sender of the event is `<uses>:<place>`. */
  place: string;
  /** Several where each names freight of another origin. */
  revisions: string[];
  phase: 'Started' | 'Succeeded' | 'Failed';
  /**
   * Instead of `revisions`, where it is unclear which has failed: the first
   * that names the freight which the stage waits for is reported.
   */
  suspects?: string[];
  /**
   * All sources of an application. Those that the stage's promotions write to
   * are reported instead of `revisions`, and the others are not drift. If
   * `revisions` is empty, only a revision that a promotion left is reported.
   */
  sources?: DeployedSource[];
}

/** The revision of one source of a deployed application. @public */
export interface DeployedSource {
  revision: string;
  repository?: string;
}

/** @public */
export interface ConditionReport {
  status: string;
  reason?: string;
  message?: string;
  url?: string;
  /**
   * What has come to be outside, as a step would tell it: the commit by which a
   * request was merged that nobody waited for.
   */
  left?: OutsideRevision[];
  /**
   * What was answered, as JSON: `response` in the expression of a `check`
   * gate. Not kept for conditions.
   */
  response?: unknown;
  /**
   * With the status `Unknown`: a result is on its way, so a `check` gate
   * without `expect` is `Waiting` and not `Unmet`. Not kept for conditions.
   */
  pending?: boolean;
  /** Counts if the source `reportsDeployments`. */
  deployment?: SeenDeployment;
  /**
   * The status is about these revisions, which may not be the promoted ones. It
   * becomes `Unknown` unless they match a version that the stage should run.
   */
  about?: DeployedSource[];
  /** It is being found out: the last result for the same version stands until it expires. */
  provisional?: boolean;
}

/**
 * Answers what a condition of a stage is now.
 *
 * @public
 */
export interface ConditionSource<TConfig = unknown> {
  uses: string;
  description: string;
  schema: z.ZodType<TConfig>;
  /** The keys of the configuration that accept secrets. Defaults to all. */
  secretFields?: string[];
  needs?(config: TConfig): OutboundNeeds;
  /** Of the conditions of a target, the first with such a source reports for it. */
  reportsDeployments?: boolean;
  /** @throws any error: the condition becomes `Unknown` with its message. */
  probe(context: SourceContext<TConfig>): Promise<ConditionReport>;
}

/** @public */
export function createConditionSource<TConfig>(
  source: ConditionSource<TConfig>,
): ConditionSource {
  return source as unknown as ConditionSource;
}

/** @public */
export type DiscoveredArtifact = Artifact & {
  /** A git repository and a whole hash. The freight gets this commit as well. */
  builtFrom?: { repository: string; commit: string };
};

/** @public */
export interface Discovery {
  /**
   * Oldest first, and the newest that there is last; what has been returned
   * before may come again. Each that is new becomes freight. Of what is there
   * at the first look only the last one does.
   */
  artifacts: DiscoveredArtifact[];
  /** Handed to the next call; must be JSON. */
  cursor?: unknown;
  /**
   * Why nothing counts of what is there, in full sentences. The page shows it
   * until a later look has nothing to say.
   */
  message?: string;
  /** Sentences for the timeline, such as how much was left out, and why. */
  notes?: string[];
}

/**
 * Finds artifacts in one place that an origin subscribes to.
 *
 * @public
 */
export interface FreightSource<TConfig = unknown> {
  /** The key of the subscription, as in `subscriptions: [{ git: … }]`. */
  uses: string;
  description: string;
  schema: z.ZodType<TConfig>;
  needs?(config: TConfig): OutboundNeeds;
  /** @throws any error: told on the board, tried again at the next interval. */
  discover(
    context: SourceContext<TConfig> & { cursor?: unknown },
  ): Promise<Discovery>;
}

/** @public */
export function createFreightSource<TConfig>(
  source: FreightSource<TConfig>,
): FreightSource {
  return source as unknown as FreightSource;
}
