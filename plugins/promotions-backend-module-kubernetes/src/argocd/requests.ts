import { Application } from './application';

export type RefreshType = 'normal' | 'hard';

export interface SyncRequest {
  kind: 'sync';
  /** Identifies the step. */
  initiator: string;
  /** Sync windows with `manualSync` exempt only manual syncs. */
  automated: boolean;
  prune: boolean;
  retry?: object;
  /** The inspected comparison. Without it, Argo CD resolves the newest revisions. */
  compared?: NonNullable<Application['status']>['sync'];
  /** The sources that `argocd-update` sets. */
  spec?: Application['spec'];
}

/** A request to Argo CD, which each transport performs in its own way. */
export type ApplicationRequest =
  | SyncRequest
  | { kind: 'refresh'; type: RefreshType; spec?: Application['spec'] }
  /** Stops the current operation. */
  | { kind: 'terminate' }
  /** Changes the Application, so that Argo CD notices an earlier request. */
  | { kind: 'remind' };
