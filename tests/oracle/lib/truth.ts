/** The state of a stage according to git and the cluster. */
export interface Truth {
  /** The version at the head of the branch. */
  inGit: string;
  /** The version in the workload's template. */
  inTemplate: string;
  /** The number of pods that the workload wants. */
  replicas: number;
  /** The workload's pods, sorted. Terminating pods are omitted. */
  pods: Array<{ version: string; isReady: boolean }>;
  isNeighborReady: boolean;
  /** Whether the workload reports that its rollout has missed the deadline. */
  isPastDeadline?: boolean;
  /** Set while a Rollout is in one of these states. */
  canary?: 'paused' | 'aborted';
}

/** The past of a stage according to git and the cluster. */
export interface Past {
  /** When a pod of each version was first ready, in whole seconds since the epoch. */
  readyAt: Map<string, number>;
  /** When git first had each version, in the same unit. */
  committedAt: Map<string, number>;
  /** The versions that a user has left for a lower one, in git or in the cluster. */
  rolledBack: Set<string>;
  /** The versions whose canary a user has aborted. */
  aborted: Set<string>;
  /** The versions that the workload's template has had, oldest first. One that returns is listed again. */
  templates: string[];
  /** The versions that reached the template for the first time from git. */
  released: Set<string>;
  /** The versions that were released, and crashed until the workload's deadline. */
  missedDeadline: Set<string>;
  /** The versions that were in the template while a pod stayed unready. */
  unready: Set<string>;
}

/** Returns the versions in a text, such as an image reference or a table cell. */
export function findVersions(text = ''): string[] {
  // The lookarounds exclude the registry's IP address.
  return text.match(/(?<![\d.])1\.\d+\.0(?!\.?\d)/g) ?? [];
}

/** Versions differ only in their minor number. */
export function parseMinor(version: string): number {
  return Number(version.split('.')[1]);
}

export function listReadyVersions({ pods }: Truth): string[] {
  return [...new Set(pods.filter(it => it.isReady).map(it => it.version))];
}

/** Whether nothing fails or arrives: all pods are ready, and have the template's version. */
export function isAtRest(truth: Truth): boolean {
  const { pods, replicas, inTemplate, isNeighborReady, canary } = truth;
  return (
    !canary &&
    isNeighborReady &&
    pods.length === replicas &&
    pods.every(it => it.isReady && it.version === inTemplate)
  );
}

export function describeTruth(truth: Truth): string {
  const pods = truth.pods.map(
    it => `${it.version} ${it.isReady ? 'ready' : 'not ready'}`,
  );
  return [
    `git ${truth.inGit}`,
    `template ${truth.inTemplate}`,
    `pods [${pods.join(', ')}]`,
    ...(truth.isNeighborReady ? [] : ['neighbor not ready']),
    ...(truth.isPastDeadline ? ['past its deadline'] : []),
    ...(truth.canary ? [`canary ${truth.canary}`] : []),
  ].join(', ');
}
