import { Shop } from './Shop';

/** How a pushed commit is deployed, and how Promotions learns of it. */
export type Integration =
  /** The `argocd-sync` step and the health check that it registers. */
  | 'argocd-sync'
  /** The `argocd-sync` step and a hand-written `argocd` condition. */
  | 'argocd-sync-and-condition'
  /** The `argocd-sync` step, on an Application with automated sync. */
  | 'argocd-sync-and-auto-sync'
  /** Argo CD's automated sync and an `argocd` condition. */
  | 'auto-sync'
  /** A user syncs; Argo CD's notifications controller reports. */
  | 'notifications'
  /** A user syncs; Promotions polls Argo CD's API. */
  | 'polling';

/** The cluster name of each transport. The Kubernetes plugin lists only the first. */
export const CLUSTERS = { kubernetes: 'test', api: 'hosted' };

export type Transport = keyof typeof CLUSTERS;

export interface Scenario {
  title: string;
  /** The scenario runs once with each. */
  integrations: Integration[];
  /** CI also runs it with this integration over Argo CD's API. */
  overApi?: Integration;
  /** Added to the repository, next to the chart. */
  files?: Record<string, string>;
  /** Sets the version with `argocd-update`, instead of committing it. */
  byUpdate?: boolean;
  /** The `retry.timeout` of `argocd-sync`. */
  timeout?: string;
  /** Runs alone, after the other cases. */
  exclusive?: boolean;
  /** Selects the Applications by label instead of by name. */
  byLabel?: boolean;
  /** Returns a second stage. */
  nextStage?(shop: { name: string; repository: string }): object;
  policy?: {
    stages?: string[];
    autoPromotion?: boolean;
    autoRollback?: boolean;
    rollbackGracePeriod?: string;
  };
  run(shop: Shop): Promise<void>;
}
