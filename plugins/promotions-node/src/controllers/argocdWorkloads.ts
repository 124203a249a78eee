import { splitImage } from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenDeployment } from '../sources';
import { ArgoCdFacts } from './argocdFacts';

type Workloads = NonNullable<SeenDeployment['workloads']>;

const WORKLOAD = /^(Deployment|StatefulSet|DaemonSet|Rollout)$/;
const AUTOSCALER = /^(HorizontalPodAutoscaler|ScaledObject)$/;
const SCHEDULED = /^(CronJob|ScaledJob|CronWorkflow)$/;

/** Twice the default grace period of a terminating pod. */
const TERMINATION_MS = 60_000;
/** With an autoscaler, OutOfSync can be normal, so slow pods get more time. */
const AUTOSCALED_TERMINATION_MS = 10 * 60_000;

/**
 * Argo CD lists the images of all pods, without saying which pods have finished.
 * This collects the facts that tell them apart.
 */
export function workloadsOf(
  facts: ArgoCdFacts,
  { applied, isBehind }: Pick<Workloads, 'applied' | 'isBehind'>,
): Workloads {
  const leftovers = leftoverWorkloads(facts);
  return {
    applied,
    appliedAt: facts.finishedAt || undefined,
    isOutOfSync: isOutOfSync(facts),
    isBehind,
    ...olderPods(facts, applied),
    ...(leftovers.length > 0 && { hasFinishedPods: true }),
  };
}

/**
 * Lists the images that the last sync gave to its long-running workloads, or else to its
 * scheduled ones. If the sync has applied neither, falls back to the images of its hooks.
 */
export function listGivenImages({ results, dryRun }: ArgoCdFacts): string[] {
  const applied = dryRun
    ? []
    : (results ?? []).filter(({ status }) => !status?.startsWith('Prune'));
  const groups = [
    applied.filter(it => !it.hookType && WORKLOAD.test(it.kind ?? '')),
    applied.filter(it => !it.hookType && SCHEDULED.test(it.kind ?? '')),
    applied,
  ].map(group => [...new Set(group.flatMap(({ images }) => images ?? []))]);
  return groups.find(images => images.length > 0) ?? [];
}

/**
 * Like `listGivenImages`, for a sync that has ended, after which a user may have changed the
 * workloads. The pods show the workloads' present images only if the Application is healthy.
 */
export function listStillGiven(
  facts: ArgoCdFacts,
  { isApplied, isHealthy }: { isApplied: boolean; isHealthy: boolean },
): string[] {
  const given = isApplied ? listGivenImages(facts) : [];
  if (!isHealthy) {
    return isOutOfSync(facts) ? [] : given;
  }
  // The pods of a CronJob keep the previous image until its next run.
  if (!facts.results?.some(it => WORKLOAD.test(it.kind ?? ''))) {
    return given;
  }
  // If a user changes an image in the cluster and then commits it, no sync runs, and the last
  // result is outdated. Use the running images if the synced one is not among them.
  return given.flatMap(image => {
    const { repository } = splitImage(image);
    const running = (facts.images ?? []).filter(
      it => splitImage(it).repository === repository,
    );
    return running.length > 0 && !running.includes(image) ? running : image;
  });
}

export function isLongRunning(kind = ''): boolean {
  return WORKLOAD.test(kind);
}

/** Lists the long-running workloads that git has, or else the scheduled ones. */
export function listVersionedWorkloads(facts: ArgoCdFacts) {
  const leftovers = leftoverWorkloads(facts);
  const running = ofKind(facts, WORKLOAD).filter(it => !leftovers.includes(it));
  return running.length > 0 ? running : ofKind(facts, SCHEDULED);
}

function isOutOfSync(facts: ArgoCdFacts): boolean {
  const leftovers = leftoverWorkloads(facts);
  const workloads = ofKind(facts, WORKLOAD).filter(
    it => !leftovers.includes(it),
  );
  return (
    facts.sync !== 'Synced' &&
    (workloads.length === 0 || workloads.some(it => it.status !== 'Synced'))
  );
}

/** Workloads that git no longer has. They keep their image until they are pruned. */
export function leftoverWorkloads(facts: ArgoCdFacts) {
  // Without the manifests, Argo CD marks every resource for pruning.
  if (facts.sync === 'Unknown') {
    return [];
  }
  // Older notification templates omit `requiresPruning`.
  const skipped = facts.results?.filter(it => it.status === 'PruneSkipped');
  return ofKind(facts, WORKLOAD).filter(
    ({ kind, name, status, requiresPruning }) =>
      requiresPruning ??
      (status !== 'Synced' &&
        skipped?.some(it => it.name === name && (it.kind ?? kind) === kind)),
  );
}

/**
 * Returns other versions of the applied images, if a failing workload differs
 * from git. Its last working pods keep the applied image, which hides the drift.
 */
export function unexpectedImages(
  facts: ArgoCdFacts,
  deployment?: Pick<SeenDeployment, 'workloads'> & { isIncomplete?: boolean },
): string[] {
  const { applied = [] } = deployment?.workloads ?? {};
  const isFailing = ['Degraded', 'Progressing'].includes(facts.health ?? '');
  const repositories = applied.map(image => splitImage(image).repository);
  const isExplained =
    deployment?.workloads?.hasFinishedPods ||
    deployment?.isIncomplete ||
    ofKind(facts, AUTOSCALER).length > 0;
  return isFailing && deployment?.workloads?.isOutOfSync && !isExplained
    ? (facts.images ?? []).filter(
        image =>
          !applied.includes(image) &&
          repositories.includes(splitImage(image).repository),
      )
    : [];
}

function olderPods(
  facts: ArgoCdFacts,
  applied: string[],
): Pick<Workloads, 'hasFinishedPods' | 'terminatingUntil'> {
  const results = facts.results ?? [];
  // A hook's finished pod keeps the applied image in Argo CD's list, even after the rollout was
  // undone.
  const hasHookPod = results.some(
    ({ hookType, images }) =>
      hookType && images?.some(image => applied.includes(image)),
  );
  const isAutoscaled = ofKind(facts, AUTOSCALER).length > 0;
  if (hasHookPod && !isAutoscaled) {
    return {};
  }
  const hasEarlierJob = ofKind(facts, /^Job$/).some(
    job => !results.some(({ name }) => name === job.name),
  );
  const end =
    Date.parse(facts.healthSince || facts.finishedAt || '') +
    (isAutoscaled ? AUTOSCALED_TERMINATION_MS : TERMINATION_MS);
  return {
    hasFinishedPods: hasEarlierJob || ofKind(facts, SCHEDULED).length > 0,
    terminatingUntil: end ? new Date(end).toISOString() : undefined,
  };
}

function ofKind({ resources }: ArgoCdFacts, kind: RegExp) {
  return (resources ?? []).filter(resource => kind.test(resource.kind ?? ''));
}
