export const STAGES = ['dev', 'prod'] as const;
export type StageName = (typeof STAGES)[number];

/** The version that both stages run before the backend starts. */
export const FIRST_VERSION = '1.0.0';

/** Describes one service. The events happen in `dev`, and a policy promotes to `prod`. */
export interface Setup {
  /**
   * How `dev` is declared:
   * - `promoted`: Promotions deploys it
   * - `external`: CI deploys it, and Promotions reads git
   * - `gitless`: CI deploys it, and Promotions has no access to its files in git
   * - `generated`: from annotations. `prod` is then external too, so no policy promotes.
   */
  kind: 'promoted' | 'external' | 'gitless' | 'generated';
  sync: 'manual' | 'automated';
  /** Argo CD's API shows the pods. The manual's Kubernetes role does not. */
  transport: 'api' | 'kubernetes';
  /** Whether `dev` has a Rollout, whose canary always pauses, instead of a Deployment. */
  hasRollout?: boolean;
  /** Whether git has the number of replicas, so that a sync undoes `kubectl scale`. */
  hasReplicasInGit?: boolean;
}

/** Returns the name of the component, its pipeline and its image. */
export function formatName({ kind, sync, transport, hasRollout }: Setup) {
  return `${kind}-${sync}-${transport}-${hasRollout ? 'canary' : 'app'}`;
}

export function findKind({ kind }: Setup, stage: StageName): Setup['kind'] {
  return stage === 'dev' || kind === 'generated' ? kind : 'promoted';
}

export function canSeePods({ transport }: Setup): boolean {
  return transport === 'api';
}

/** Argo CD's API has the target state, so it replaces access to git. */
export function canKnowGit(setup: Setup, stage: StageName): boolean {
  return findKind(setup, stage) !== 'gitless' || setup.transport === 'api';
}
