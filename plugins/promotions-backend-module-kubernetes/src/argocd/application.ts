import { Kind, KubeObject } from '../cluster';

export const APPLICATIONS: Kind = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'applications',
};

export interface Revisions {
  revision?: string;
  /** Instead, where there are several sources. */
  revisions?: string[];
}

export interface Source {
  repoURL: string;
  chart?: string;
  targetRevision?: string;
  kustomize?: { images?: string[] };
  helm?: {
    parameters?: Array<{ name: string; value: string; forceString?: boolean }>;
  };
}

export interface Initiated {
  initiatedBy?: { username?: string };
}

interface Operation extends Initiated {
  sync?: Revisions & { dryRun?: boolean; resources?: unknown[] };
}

export interface OperationState {
  phase: string;
  message?: string;
  finishedAt?: string;
  operation?: Operation;
  syncResult?: Revisions & {
    resources?: Array<{ hookType?: string; hookPhase?: string }>;
  };
}

/** As far as it matters here. The cluster has checked it against Argo CD's schema. */
export interface Application extends KubeObject {
  spec?: {
    source?: Source;
    sources?: Source[];
    syncPolicy?: {
      automated?: { prune?: boolean };
      syncOptions?: string[];
      retry?: object;
    };
  };
  /** Requested or running; the controller removes it at the end. */
  operation?: Operation;
  status?: {
    sync?: Revisions & { status?: string };
    health?: { status?: string };
    summary?: { images?: string[] };
    conditions?: Array<{ type: string; message?: string }>;
    reconciledAt?: string;
    operationState?: OperationState;
    /** Of syncs that succeeded. */
    history?: Array<Revisions & Initiated>;
  };
}

export function isRunning(state?: { phase?: string | null }): boolean {
  return ['Running', 'Terminating'].includes(state?.phase ?? '');
}

export function hasFailed(state?: { phase?: string | null }): boolean {
  return ['Failed', 'Error'].includes(state?.phase ?? '');
}

export function revisionsOf({ revision, revisions }: Revisions = {}): string[] {
  return revision ? [revision] : revisions ?? [];
}
