import {
  baseName,
  Canary,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { parseDuration } from '@promotions/backstage-plugin-promotions-common';
import { KubeObject } from '../cluster';
import { controllerText } from '../watch/objects';

interface Step {
  pause?: { duration?: string | number };
  analysis?: object;
  experiment?: object;
}

type AnalysisStatus = { status?: string };

/** The fields used here. The API server has validated them. */
export interface Rollout extends KubeObject {
  spec: {
    paused?: boolean;
    workloadRef?: object;
    strategy?: {
      canary?: {
        steps?: Step[];
        trafficRouting?: { maxTrafficWeight?: number };
      };
      blueGreen?: {
        autoPromotionEnabled?: boolean;
        autoPromotionSeconds?: number;
      };
    };
  };
  status?: {
    observedGeneration?: string;
    workloadObservedGeneration?: string;
    currentPodHash?: string;
    stableRS?: string;
    currentStepIndex?: number;
    message?: string;
    abort?: boolean;
    abortedAt?: string;
    promoteFull?: boolean;
    pauseConditions?: Array<{ reason: string; startTime: string }>;
    conditions?: Array<{ type: string; lastTransitionTime?: string }>;
    replicas?: number;
    updatedReplicas?: number;
    canary?: {
      weights?: Partial<Record<'canary' | 'stable', { weight?: number }>>;
    };
    blueGreen?: {
      activeSelector?: string;
      prePromotionAnalysisRunStatus?: AnalysisStatus;
      postPromotionAnalysisRunStatus?: AnalysisStatus;
    };
  };
}

type Progress = Omit<Canary, 'cluster' | 'namespace' | 'application'>;
type Wait = Pick<
  Canary,
  'state' | 'since' | 'until' | 'message' | 'cannotRetry'
>;

/** Returns how far a Rollout has come, or undefined if one revision has all traffic. */
export function readProgress(rollout: Rollout): Progress | undefined {
  const { metadata, spec, status = {} } = rollout;
  const { stableRS, currentPodHash, currentStepIndex } = status;
  if (!stableRS || (stableRS === currentPodHash && !spec.paused)) {
    return undefined;
  }
  const { steps = [] } = spec.strategy?.canary ?? {};
  const hasStep = (currentStepIndex ?? Infinity) < steps.length;
  const wait = findWait(rollout);
  return {
    name: metadata.name,
    revision: metadata.annotations?.['rollout.argoproj.io/revision'] ?? '',
    ...wait,
    ...(hasStep &&
      !status.abort && { step: currentStepIndex! + 1, steps: steps.length }),
    ...findShares(rollout),
  };
}

/** Names the images that differ. Only one of several images needs its name. */
export function nameVersions(
  images: string[],
  stableImages: string[],
): Pick<Canary, 'version' | 'stableVersion'> {
  const labelOf = (image: string) => {
    const { repository, tag, digest = 'latest' } = splitImage(image);
    const version = tag ?? digest.slice(0, 'sha256:'.length + 12);
    return images.length > 1 ? `${baseName(repository)}:${version}` : version;
  };
  const [next, stable] = [images, stableImages].map(it => it.map(labelOf));
  const without = (all: string[], others: string[]) =>
    all.filter(it => !others.includes(it)).join(', ') || undefined;
  return {
    version: without(next, stable),
    stableVersion: without(stable, next),
  };
}

function findWait(rollout: Rollout): Wait {
  const { spec, status = {} } = rollout;
  if (!isObserved(rollout)) {
    return { state: 'progressing' };
  }
  if (spec.paused) {
    const paused = status.conditions?.find(({ type }) => type === 'Paused');
    return { state: 'paused', since: paused?.lastTransitionTime };
  }
  if (status.promoteFull) {
    return { state: 'progressing' };
  }
  if (status.abort) {
    const message = status.message?.replace(
      /^RolloutAborted: Rollout aborted update to revision \d+(: )?/,
      '',
    );
    // After a failed analysis behind a blue-green switch, a retry starts no new one.
    // The controller reads the old result, and aborts again.
    const afterSwitch =
      status.blueGreen?.postPromotionAnalysisRunStatus?.status;
    return {
      state: 'aborted',
      cannotRetry: ['Failed', 'Error'].includes(afterSwitch ?? '') || undefined,
      since: status.abortedAt,
      message: controllerText(message) || undefined,
    };
  }
  return (
    findPause(rollout) ?? {
      state: isAnalyzing(rollout) ? 'analyzing' : 'progressing',
    }
  );
}

function findPause(rollout: Rollout): Wait | undefined {
  const pauses = rollout.status?.pauseConditions ?? [];
  const inconclusive = pauses.find(it => it.reason.startsWith('Inconclusive'));
  if (inconclusive) {
    return { state: 'inconclusive', since: inconclusive.startTime };
  }
  const since = pauses.at(0)?.startTime;
  const ms = findPauseDuration(rollout);
  if (!since || ms === undefined) {
    return since ? { state: 'paused', since } : undefined;
  }
  const until = new Date(Date.parse(since) + ms).toISOString();
  return { state: 'timed', since, until };
}

/** In milliseconds. Undefined if the pause waits for a person. */
function findPauseDuration(rollout: Rollout): number | undefined {
  const { blueGreen } = rollout.spec.strategy ?? {};
  const duration = blueGreen
    ? blueGreen.autoPromotionEnabled !== false && blueGreen.autoPromotionSeconds
    : findStep(rollout)?.pause?.duration;
  if (duration === undefined || duration === false) {
    return undefined;
  }
  // A number without a unit is in seconds.
  return /^\d+$/.test(`${duration}`)
    ? Number(duration) * 1000
    : parseDuration(`${duration}`);
}

function isAnalyzing(rollout: Rollout): boolean {
  const { analysis, experiment } = findStep(rollout) ?? {};
  const { blueGreen = {} } = rollout.status ?? {};
  return (
    Boolean(analysis ?? experiment) ||
    [
      blueGreen.prePromotionAnalysisRunStatus,
      blueGreen.postPromotionAnalysisRunStatus,
    ].some(it => it?.status === 'Running')
  );
}

function findStep({ spec, status }: Rollout): Step | undefined {
  return spec.strategy?.canary?.steps?.[status?.currentStepIndex ?? -1];
}

/** Until the controller has seen the newest spec, the status is about an earlier one. */
export function isObserved({ metadata, spec, status }: Rollout): boolean {
  const { generation, annotations = {} } = metadata;
  return (
    status?.observedGeneration === `${generation}` &&
    (!spec.workloadRef ||
      status.workloadObservedGeneration ===
        annotations['rollout.argoproj.io/workload-generation'])
  );
}

/**
 * Only a router, or the active service of a blue-green Rollout, has weights. Without
 * one, the traffic follows the pods: `setWeight: 10` with two replicas is a third.
 */
function findShares({
  spec,
  status = {},
}: Rollout): Pick<Canary, 'weight' | 'stableWeight' | 'pods'> {
  const { canary, blueGreen } = spec.strategy ?? {};
  if (blueGreen) {
    const isActive = status.blueGreen?.activeSelector === status.currentPodHash;
    return { weight: isActive ? 100 : 0, stableWeight: isActive ? 0 : 100 };
  }
  const { weights } = status.canary ?? {};
  if (!canary?.trafficRouting || !weights) {
    const { updatedReplicas: newest = 0, replicas = 0 } = status;
    return { pods: { newest, older: replicas - newest } };
  }
  const { maxTrafficWeight: max = 100 } = canary.trafficRouting;
  const toPercent = ({ weight = 0 } = {}) =>
    Math.round((1000 * weight) / max) / 10;
  return {
    weight: toPercent(weights.canary),
    stableWeight: toPercent(weights.stable),
  };
}
