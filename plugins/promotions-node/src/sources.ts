import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Artifact,
  Condition,
  Freight,
  Origin,
  Stage,
  Target,
  TargetReport,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { AttributeRevisions } from './attribution';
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
   * The versions that the stage should run: one per origin, most recent first,
   * and none while the stage is empty. In a `check` gate, the candidate. Absent
   * for subscriptions.
   */
  freight?: Freight[];
  /** In a `check` gate: the freight that is to enter the stage. */
  candidate?: Freight;
  /**
   * In a `check` gate: the repositories to which the pipeline copies images.
   *
   * @internal
   */
  copies?: string[];
  /**
   * Whether the pipeline was generated from annotations, which anybody can write.
   *
   * @internal
   */
  isGenerated?: boolean;
  /**
   * Whether it is a condition of a stage that another tool deploys.
   *
   * @internal
   */
  isExternal?: boolean;
  logger: LoggerService;
  signal: AbortSignal;
  outbound: Outbound;
  /** Set for stage conditions; absent for checks and subscriptions. */
  watch?: WatchedCondition;
  /**
   * Set for subscriptions. Identifies the commits and tags that promotions
   * wrote, so that a source can skip those that would start a loop.
   */
  attribute?: AttributeRevisions;
}

/**
 * A handle for condition sources that watch for changes.
 *
 * @public
 */
export interface WatchedCondition {
  /** Stable across probes of this condition. */
  key: string;
  /**
   * Requests an immediate probe. May be stored and called later; never rejects.
   */
  changed(): Promise<void>;
  /** Bypass any cache, because the result confirms a deployment. */
  fresh?: boolean;
}

/**
 * A deployment observed on a target. It becomes a deployment event if it is
 * new.
 *
 * @public
 */
export interface SeenDeployment {
  /** Where it was observed. The sender of the event is `<uses>:<place>`. */
  place: string;
  /** One revision per freight origin. */
  revisions: string[];
  phase: 'Started' | 'Succeeded' | 'Failed';
  /**
   * Set with `Failed` if the revisions were applied, and only their health
   * fails. The deployment then fails after the grace period.
   */
  applied?: boolean;
  /** Details about the outcome. */
  diagnosis?: TargetReport['diagnosis'];
  /**
   * Used instead of `revisions` if it is unclear which one failed. The first
   * that matches the freight which the stage is waiting for is reported.
   */
  suspects?: string[];
  /**
   * All sources of an application. Those that the stage's promotions write to
   * are reported instead of `revisions`, and the others are not drift. If
   * `revisions` is empty, only a revision that a promotion wrote is reported.
   */
  sources?: DeployedSource[];
  /**
   * Other names of `revisions`. An alias is reported if it matches freight and
   * its revision does not. An alias can have an alias of its own.
   */
  aliases?: Record<string, string>;
  /**
   * The images that run after a successful deployment. If one contradicts the
   * version of a revision, it is reported instead.
   */
  images?: string[];
  /**
   * For a stage that another tool deploys, the images that its long-running
   * workloads were given. They name the version if `revisions` do not.
   */
  givenImages?: string[];
  /** Set if `images` can include those of finished and terminating pods. */
  workloads?: {
    /** The images in the manifests that were last applied. */
    applied: string[];
    appliedAt?: string;
    /** Whether they differ from the manifests in git. */
    isOutOfSync: boolean;
    /** Whether git has a commit that has not been applied. */
    isBehind: boolean;
    /** Whether finished pods or unpruned workloads explain an older image. */
    hasFinishedPods?: boolean;
    /** ISO 8601 time until which terminating pods explain it. */
    terminatingUntil?: string;
  };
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
  /** Details from the source about a status other than `True`. */
  diagnosis?: Condition['diagnosis'];
  /** @internal */
  workloads?: Condition['workloads'];
  /**
   * Revisions written to external systems, as in a step result. For example,
   * the merge commit of a pull request that no step waited for.
   */
  left?: OutsideRevision[];
  /**
   * The JSON response, available as `response` in the expression of a `check`
   * gate. Not stored for conditions.
   */
  response?: unknown;
  /**
   * With the status `Unknown`: a result is pending, so a `check` gate without
   * `expect` is `Waiting` instead of `Unmet`. Not stored for conditions.
   */
  pending?: boolean;
  /** Used only if the source sets `reportsDeployments`. */
  deployment?: SeenDeployment;
  /**
   * The status is about these revisions, which may not be the promoted ones. It
   * becomes `Unknown` unless they match a version that the stage should run.
   */
  about?: DeployedSource[];
  /**
   * The status is still being determined. The last result for the same version
   * applies until it expires. `False` confirms a last result that was `False`.
   */
  provisional?: boolean;
}

/**
 * Probes the current status of a stage condition.
 *
 * @public
 */
export interface ConditionSource<TConfig = unknown> {
  uses: string;
  description: string;
  schema: z.ZodType<TConfig>;
  /** The keys of the configuration that accept secrets. Defaults to all. */
  secretFields?: string[];
  /**
   * Rejects expressions in the configuration of a policy's check, because the
   * checked pipeline controls their variables.
   */
  literalInPolicies?: boolean;
  needs?(config: TConfig): OutboundNeeds;
  /**
   * Whether it reports deployments. For each target, the first condition with
   * such a source is used.
   */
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
  /**
   * The git repository and full commit hash of the build. The commit is added
   * to the freight.
   */
  builtFrom?: { repository: string; commit: string };
};

/**
 * An artifact that earlier polls of the subscription returned.
 *
 * @public
 */
export interface KnownArtifact {
  artifact: Artifact;
  withdrawn: boolean;
}

/**
 * Versions that a source sees and leaves out for one reason.
 *
 * @public
 */
export interface Exclusion {
  /** Full sentences: why they are left out, and what to set to include them. */
  reason: string;
  /** Tags or short hashes, most relevant first. The first 10 are shown. */
  versions: string[];
  /** Defaults to the length of `versions`. */
  count?: number;
}

/** @public */
export interface DiscoveryInput {
  cursor?: unknown;
  /**
   * Up to 200 artifacts from earlier polls, oldest first. They may be from an
   * earlier configuration, such as another repository.
   */
  known?: KnownArtifact[];
  /**
   * The origin has `criteria`. Without a cursor, return recent artifacts
   * besides the newest, so that a matching combination can be found.
   */
  backfill?: boolean;
  /**
   * How the origin orders its freight. With `BuildTime` and `Arrival`, a late
   * fix for an older release line would become the newest freight.
   */
  order?: Origin['order'];
  /**
   * No webhook, promotion or configured interval caused this poll, so the
   * source may postpone expensive checks of known artifacts.
   */
  routine?: boolean;
}

/** @public */
export interface Discovery {
  /**
   * Oldest first, ending with the newest overall. May repeat earlier results.
   * Each new artifact becomes freight; on the first poll, only the last one
   * does.
   */
  artifacts: DiscoveredArtifact[];
  /** Passed to the next call. Must be JSON-serializable. */
  cursor?: unknown;
  /**
   * Explains in full sentences why no artifact qualifies. Shown until a later
   * poll returns no message.
   */
  message?: string;
  /**
   * Sentences for the timeline, such as how many artifacts were skipped and
   * why.
   */
  notes?: string[];
  /**
   * Artifacts that the source found and excluded. Shown on the board, and
   * replaced by every successful poll, so return it each time.
   */
  excluded?: Exclusion[];
  /**
   * Known artifacts that the source has confirmed to be gone, each with a full
   * sentence. They stay withdrawn until they appear in `artifacts` or
   * `restored`. A source that can tell returns it on every poll, even if it is
   * empty. Without it, nothing is withdrawn. Set `missing` if the artifact's
   * reference no longer resolves, so that a rollback to it needs `force`.
   */
  withdrawn?: Array<{ artifact: Artifact; reason: string; missing?: boolean }>;
  /** Withdrawn artifacts that the source offers again. */
  restored?: Artifact[];
}

/**
 * Discovers the artifacts of one kind of subscription.
 *
 * @public
 */
export interface FreightSource<TConfig = unknown> {
  /** The key of the subscription, as in `subscriptions: [{ git: … }]`. */
  uses: string;
  description: string;
  schema: z.ZodType<TConfig>;
  needs?(config: TConfig): OutboundNeeds;
  /**
   * @throws any error; it is shown on the board, and discovery is retried at
   * the next interval.
   */
  discover(
    context: SourceContext<TConfig> & DiscoveryInput,
  ): Promise<Discovery>;
}

/** @public */
export function createFreightSource<TConfig>(
  source: FreightSource<TConfig>,
): FreightSource {
  return source as unknown as FreightSource;
}
