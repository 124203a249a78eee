import {
  ROLLOUT_PAUSED,
  sentence,
  SYNC_WINDOW_CLOSED,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { Diagnosis } from '../diagnosis';
import { DeployedSource, SeenDeployment } from '../sources';
import { ArgoCdFacts } from './argocdFacts';
import {
  describeFailedHooks,
  describeResources,
  unhealthyResources,
} from './argocdResources';
import { condenseError } from './condenseError';
import { isOutage } from './outage';
import {
  leftoverWorkloads,
  listGivenImages,
  listStillGiven,
  unexpectedImages,
  workloadsOf,
} from './argocdWorkloads';

/**
 * The health of an Application's workloads and, separately, the outcome of its
 * last deployment.
 */
export interface ArgoCdState {
  status: 'True' | 'False' | 'Unknown';
  reason: string;
  /** Continues "Application shop …". */
  description: string;
  /** ISO 8601: a comparison at or after this time will decide the state. */
  undecidedUntil?: string;
  deployment?: {
    phase: SeenDeployment['phase'];
    /** With the hydrator, the dry commit. */
    sources: DeployedSource[];
    /** The sources contain a hydrated commit whose dry commit is unknown. */
    isUnmapped?: boolean;
    /** The operation has not succeeded, so `images` may be the previous ones. */
    isIncomplete?: boolean;
    /** The resources and hooks at which the operation failed, such as `Job migrate`. */
    failedResources?: string[];
    images: string[];
    /** Images in the manifests of the operation. */
    syncedImages: string[];
    /** See `SeenDeployment`. */
    givenImages?: string[];
    /** Absent if the facts list no images. */
    workloads?: SeenDeployment['workloads'];
  };
}

type Health = Omit<ArgoCdState, 'deployment'>;

/** Workloads keep the Degraded status of the previous revision for a moment. */
const SETTLE_MS = 30_000;

const WAITING_FOR_ROLLOUT = 'waiting for healthy state of argoproj.io/Rollout/';

const COMPARISON_ERRORS = [
  'ComparisonError',
  'InvalidSpecError',
  'UnknownError',
];

/** While the status is `Unknown`, `Degraded` may be left from before a sync. */
const UNDECIDED_HEALTH: Partial<Record<string, Diagnosis['health']>> = {
  Healthy: 'healthy',
  Progressing: 'notReady',
  Degraded: 'notReady',
};

/**
 * Interprets the status of an Application. It uses the controller's timestamps
 * and no clock, so the same facts always give the same state.
 */
export function argoCdState(facts: ArgoCdFacts): ArgoCdState {
  const operation = operationPhase(facts);
  if (operation === 'Running') {
    return {
      ...syncing(facts),
      deployment: deploymentOf(facts, 'Started', syncedRevisions(facts), true),
    };
  }
  if (facts.requested) {
    return syncing(facts);
  }
  if (operation === 'Succeeded' && isAssessedBeforeSync(facts)) {
    return { ...syncing(facts), undecidedUntil: after(facts.finishedAt, 1000) };
  }
  const health = healthOf(facts, operation);
  const failure = failureOf(facts, operation);
  if (failure) {
    return {
      ...health,
      description: `${sentence(condenseError(failure.message))}${
        operation === 'Failed' ? describeFailedHooks(facts) : ''
      } It ${health.description}`,
      deployment: deploymentOf(
        facts,
        failure.isOutage ? 'Started' : 'Failed',
        failure.revisions,
        true,
      ),
    };
  }
  const isSynced = facts.sync === 'Synced';
  // If the sender omits `dryRun`, the operation may have been a dry run, so only the sync
  // status shows that anything was applied.
  const wasApplied = operation === 'Succeeded' && facts.dryRun === false;
  const phase = phaseOf(health);
  if (!phase || !(isSynced || wasApplied)) {
    return health;
  }
  // A commit that changes no manifest is Synced without any operation.
  const compared = isSynced ? comparedRevisions(facts) : [];
  const isSyncOnly = compared.length === 0 && !facts.dryRun && !facts.partial;
  const revisions = isSyncOnly ? syncedRevisions(facts) : compared;
  return { ...health, deployment: deploymentOf(facts, phase, revisions) };
}

/** Returns what the facts add to the status that `argoCdState` derived from them. */
export function argoCdDiagnosis(
  facts: ArgoCdFacts,
  { status, deployment }: ArgoCdState,
): Diagnosis | undefined {
  const images = unexpectedImages(facts, deployment);
  const failing = unhealthyResources(facts);
  // An autoscaler lacks metrics after most releases, which is no further failure.
  const others = failing.filter(it => it.kind !== 'HorizontalPodAutoscaler');
  const resources = (others.length > 0 ? others : failing).map(
    it => `${it.kind} ${it.name}`,
  );
  const details = {
    ...(images.length > 0 && { unexpectedImages: images }),
    ...(resources.length > 0 && { resources }),
  };
  const leftovers = leftoverWorkloads(facts).map(it => `${it.kind} ${it.name}`);
  if (status === 'True') {
    const message = comparisonErrors(facts).errors.at(0)?.message;
    if (message && !isOutage(message)) {
      return { sourceError: true };
    }
    if (leftovers.length === 0) {
      return undefined;
    }
    const synced = facts.results
      ?.filter(it => it.status === 'Synced')
      .flatMap(it => it.images ?? []);
    const leftoverImages = facts.images?.filter(it => !synced?.includes(it));
    return { leftovers, ...(leftoverImages?.length && { leftoverImages }) };
  }
  if (status === 'False') {
    const known = Object.keys(details).length > 0 ? details : undefined;
    return facts.health === 'Missing' ? { missing: true } : known;
  }
  const health = UNDECIDED_HEALTH[facts.health ?? ''];
  return health && !comparisonErrors(facts).fatal
    ? { health, ...details }
    : undefined;
}

/** Whether a sync failed because a service was unavailable. */
export function isSyncOutage({
  phase,
  message,
  results,
}: Pick<ArgoCdFacts, 'phase' | 'message' | 'results'>): boolean {
  // The message also quotes the output of a hook that ran and failed.
  const hasFailedHook = results?.some(
    item =>
      item.hookType &&
      isFailure(item.hookPhase) &&
      item.status !== 'SyncFailed',
  );
  return isFailure(phase) && !hasFailedHook && isOutage(message ?? '');
}

/** The phase of the last operation, if it deployed the whole Application. */
function operationPhase(facts: ArgoCdFacts) {
  const { phase, dryRun, partial, sync, results } = facts;
  if (dryRun || partial) {
    return undefined;
  }
  if (phase === 'Running' || phase === 'Terminating') {
    return 'Running';
  }
  if (!isFailure(phase)) {
    return phase === 'Succeeded' ? phase : undefined;
  }
  // Ignore a failed operation if its commit was reverted: there is then nothing to sync, so
  // Argo CD keeps reporting that operation. A failed PostSync hook still counts, because the
  // manifests had already been applied.
  const compared = comparedRevisions(facts);
  const isReverted =
    sync === 'Synced' &&
    // A sync through the API can take a commit that no comparison has seen yet.
    !isComparedBeforeEnd(facts) &&
    compared.length > 0 &&
    !isDeepStrictEqual(compared, syncedRevisions(facts)) &&
    !results?.some(
      item => item.hookType === 'PostSync' && isFailure(item.hookPhase),
    );
  return isReverted ? undefined : 'Failed';
}

function isComparedBeforeEnd({ reconciledAt, finishedAt }: ArgoCdFacts) {
  return Boolean(reconciledAt && finishedAt && reconciledAt <= finishedAt);
}

/** Names a closed sync window. The status remains that of the running revision. */
export function withClosedWindow<T extends Health>(health: T): T {
  const description = `is waiting for its sync window. It ${health.description}`;
  return { ...health, reason: SYNC_WINDOW_CLOSED, description };
}

function syncing(facts: ArgoCdFacts): Health {
  const { phase, message, health } = facts;
  const progress = phase === 'Running' ? (message ?? '') : '';
  // With an error appended, the window is invalid and will never open.
  if (progress === 'Sync operation blocked by sync window') {
    return withClosedWindow(healthOf(facts));
  }
  if (health === 'Suspended' && progress.startsWith(WAITING_FOR_ROLLOUT)) {
    return unknown(ROLLOUT_PAUSED, `is Suspended during a sync: ${progress}.`);
  }
  return unknown('Syncing', `is being synced. ${progress}`.trim());
}

/** Syncs and comparisons run in separate loops, so health lags behind a sync. */
function isAssessedBeforeSync({ reconciledAt, finishedAt, sync }: ArgoCdFacts) {
  if (!reconciledAt || !finishedAt) {
    return false;
  }
  // Times are whole seconds, and a quick sync ends in the second of the
  // comparison that started it.
  return sync === 'Synced'
    ? reconciledAt < finishedAt
    : reconciledAt <= finishedAt;
}

function comparisonErrors({ conditions }: ArgoCdFacts) {
  const errors = (conditions ?? []).filter(({ type }) =>
    COMPARISON_ERRORS.includes(type),
  );
  // Argo CD still assesses the live resources if only the source is unreadable.
  const fatal = errors.find(
    ({ message }) => !message?.startsWith('Failed to load target state'),
  );
  return { errors, fatal };
}

function healthOf(facts: ArgoCdFacts, operation?: string): Health {
  const { health, sync, finishedAt } = facts;
  const { errors, fatal } = comparisonErrors(facts);
  if (fatal) {
    return unknown(fatal.type, `cannot be assessed: ${fatal.message}`);
  }
  if (!health) {
    return unknown('Pending', 'has not been reconciled by Argo CD yet.');
  }
  const causes = describeResources(facts);
  const description = errors.length
    ? `is ${health}.${causes} ${errors[0].message}`
    : `is ${health}${sync === 'Synced' ? '' : ` and ${sync}`}.${causes}`;
  if (health === 'Degraded' && operation === 'Succeeded' && finishedAt) {
    const settled = after(finishedAt, SETTLE_MS) ?? '';
    const times = [facts.reconciledAt, facts.healthSince];
    if (!times.some(time => (after(time, 0) ?? '') >= settled)) {
      return {
        ...unknown('Settling', `is Degraded right after a sync.${causes}`),
        undecidedUntil: settled,
      };
    }
  }
  // Resources that a commit adds are missing until that commit is synced.
  const isLost =
    health === 'Missing' &&
    (sync === 'Synced' ||
      (operation === 'Succeeded' &&
        (isDeepStrictEqual(comparedRevisions(facts), syncedRevisions(facts)) ||
          addsNoResource(facts))));
  if (health === 'Degraded' || isLost) {
    return { status: 'False', reason: health, description };
  }
  return health === 'Healthy'
    ? { status: 'True', reason: health, description }
    : unknown(isRolloutPaused(facts) ? ROLLOUT_PAUSED : health, description);
}

/** Whether the last sync applied every resource that the Application has now. */
function addsNoResource({ resources, results }: ArgoCdFacts): boolean {
  const applied = (results ?? [])
    .filter(({ kind, status }) => kind && !status?.startsWith('Prune'))
    .map(({ kind, name }) => `${kind}/${name}`);
  const wanted = (resources ?? []).map(({ kind, name }) => `${kind}/${name}`);
  // Resources in different namespaces can have the same name.
  const count = (keys: string[], key: string) =>
    keys.filter(it => it === key).length;
  return (
    wanted.length > 0 &&
    wanted.every(key => count(wanted, key) <= count(applied, key))
  );
}

/** Other resources, such as a CronJob, can be Suspended permanently. */
function isRolloutPaused(facts: ArgoCdFacts) {
  const named = unhealthyResources(facts);
  const suspects = named.length > 0 ? named : (facts.resources ?? []);
  return (
    facts.health === 'Suspended' &&
    suspects.some(({ kind }) => kind === 'Rollout')
  );
}

/** A synced revision is deployed once it is healthy. */
function phaseOf({ status, reason }: Health) {
  if (status !== 'Unknown') {
    return status === 'True' ? 'Succeeded' : 'Failed';
  }
  return ['Missing', ...COMPARISON_ERRORS].includes(reason)
    ? undefined
    : 'Started';
}

/**
 * Explains why the newest revision was not deployed. The message continues
 * "Application shop …".
 */
function failureOf(facts: ArgoCdFacts, operation?: string) {
  const { currentOperation: hydration, lastSuccessfulOperation: hydrated } =
    facts.hydrator ?? {};
  if (
    hydration?.phase === 'Failed' &&
    hydration.drySHA &&
    hydration.drySHA !== hydrated?.drySHA
  ) {
    return {
      revisions: [hydration.drySHA],
      message: `failed to hydrate: ${hydration.message}`,
      isOutage: isOutage(hydration.message ?? ''),
    };
  }
  // The condition can outlast the revision that it names.
  const compared = comparedRevisions(facts);
  const refusal = facts.conditions?.find(
    ({ type, message }) =>
      type === 'SyncError' &&
      message?.startsWith(`Skipping sync attempt to [${compared.join(' ')}]`),
  );
  if (refusal) {
    return {
      revisions: compared,
      message: `was not synced: ${refusal.message}`,
    };
  }
  return operation === 'Failed'
    ? {
        revisions: syncedRevisions(facts),
        message: `failed to sync: ${facts.message ?? facts.phase}`,
        isOutage: isSyncOutage(facts),
      }
    : undefined;
}

function deploymentOf(
  facts: ArgoCdFacts,
  phase: SeenDeployment['phase'],
  revisions: string[],
  isIncomplete = false,
): ArgoCdState['deployment'] {
  const { hydrator, repositories, results, dryRun, partial } = facts;
  const { drySHA, hydratedSHA } = hydrator?.lastSuccessfulOperation ?? {};
  const dry = [drySHA, hydrator?.currentOperation?.drySHA];
  const sources = revisions.map((revision, index) => ({
    revision: revision === hydratedSHA && drySHA ? drySHA : revision,
    repository: repositories?.[index] || undefined,
  }));
  const isApplied = facts.phase === 'Succeeded' && !dryRun && !partial;
  const syncedImages = (results ?? [])
    .filter(({ hookType, status }) =>
      isIncomplete
        ? !dryRun
        : isApplied && !hookType && !status?.startsWith('Prune'),
    )
    .flatMap(({ images }) => images ?? []);
  const failedResources = (isIncomplete ? (results ?? []) : [])
    .filter(it => it.status === 'SyncFailed' || isFailure(it.hookPhase))
    .map(({ kind, name }) => `${kind} ${name}`);
  return {
    ...(failedResources.length > 0 && { failedResources }),
    phase,
    sources,
    isUnmapped: Boolean(drySHA) && !dry.includes(sources[0]?.revision),
    isIncomplete,
    images: facts.images ?? [],
    workloads: facts.images
      ? workloadsOf(facts, {
          applied: [...new Set(syncedImages)],
          isBehind: !isDeepStrictEqual(comparedRevisions(facts), revisions),
        })
      : undefined,
    givenImages: isIncomplete
      ? listGivenImages(facts)
      : listStillGiven(facts, { isApplied, isHealthy: phase === 'Succeeded' }),
    // The live image may have been changed since the sync.
    syncedImages: [...new Set(syncedImages)].filter(
      image =>
        isIncomplete ||
        facts.sync === 'Synced' ||
        facts.images?.includes(image),
    ),
  };
}

function syncedRevisions({ revision, revisions }: ArgoCdFacts): string[] {
  if (revisions?.length) {
    return revisions;
  }
  return revision ? [revision] : [];
}

function comparedRevisions(facts: ArgoCdFacts): string[] {
  return facts.comparedRevisions?.filter(Boolean) ?? [];
}

function isFailure(phase?: string | null): boolean {
  return phase === 'Failed' || phase === 'Error';
}

function unknown(reason: string, description: string): Health {
  return { status: 'Unknown', reason, description };
}

function after(time: string | null | undefined, ms: number) {
  const parsed = Date.parse(time ?? '');
  return Number.isNaN(parsed) ? undefined : new Date(parsed + ms).toISOString();
}
