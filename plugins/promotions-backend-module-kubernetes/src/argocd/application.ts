import { Kind, KubeObject } from '../cluster';

export const APPLICATIONS: Kind = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'applications',
};

/** The controller removes these annotations when it has handled them. */
export const REFRESH = 'argocd.argoproj.io/refresh';
export const HYDRATE = 'argocd.argoproj.io/hydrate';

/** An Application with several sources uses the plural fields. */
export interface Revisions {
  revision?: string;
  revisions?: string[];
}

export interface Sources {
  source?: Source;
  sources?: Source[];
}

export interface Source {
  repoURL: string;
  path?: string;
  chart?: string;
  targetRevision?: string;
  kustomize?: { images?: string[] };
  helm?: {
    valueFiles?: string[];
    parameters?: Array<{ name: string; value: string; forceString?: boolean }>;
  };
}

export interface Initiated {
  initiatedBy?: { username?: string; automated?: boolean };
  info?: Array<{ name: string; value: string }>;
}

/** Identifies a resource that an Application manages. */
export interface ResourceRef {
  group?: string;
  version?: string;
  kind?: string;
  namespace?: string;
  name?: string;
}

interface Operation extends Initiated {
  sync?: Revisions &
    Sources & {
      dryRun?: boolean;
      prune?: boolean;
      resources?: unknown[];
      syncOptions?: string[];
    };
  retry?: { refresh?: boolean };
}

interface SyncResult extends Revisions, Sources {
  resources?: Array<{
    kind?: string;
    name?: string;
    status?: string;
    message?: string;
    images?: string[];
    hookType?: string;
    hookPhase?: string;
  }>;
}

export interface OperationState {
  phase: string;
  message?: string;
  startedAt?: string;
  finishedAt?: string;
  operation?: Operation;
  syncResult?: SyncResult;
}

/** The fields used here. The API server has validated them. */
export interface Application extends KubeObject {
  spec?: Sources & {
    project?: string;
    destination?: { name?: string; server?: string; namespace?: string };
    sourceHydrator?: { drySource: Source; hydrateTo?: object };
    syncPolicy?: {
      automated?: { enabled?: boolean; prune?: boolean; allowEmpty?: boolean };
      syncOptions?: string[];
      retry?: object;
    };
  };
  /** Requested or running; the controller removes it at the end. */
  operation?: Operation;
  status?: {
    sync?: Revisions & { status?: string; comparedTo?: Sources };
    health?: { status?: string; lastTransitionTime?: string };
    sourceType?: string;
    sourceTypes?: string[];
    summary?: { images?: string[] };
    conditions?: Array<{ type: string; message?: string }>;
    resources?: Array<
      ResourceRef & {
        status?: string;
        health?: { status?: string };
        hook?: boolean;
        requiresPruning?: boolean;
      }
    >;
    controllerNamespace?: string;
    reconciledAt?: string;
    operationState?: OperationState;
    /** Complete syncs that succeeded, oldest first. */
    history?: Array<
      Revisions &
        Sources &
        Initiated & { id?: number; deployStartedAt?: string }
    >;
    sourceHydrator?: {
      currentOperation?: { phase?: string; message?: string };
      lastSuccessfulOperation?: { drySHA?: string; hydratedSHA?: string };
    };
  };
}

export function isRunning(state?: OperationState): boolean {
  return ['Running', 'Terminating'].includes(state?.phase ?? '');
}

export function hasRunningHook({ status }: Application): boolean {
  const state = status?.operationState;
  const resources = (isRunning(state) && state?.syncResult?.resources) || [];
  return resources.some(it => it.hookType && it.hookPhase === 'Running');
}

export function isRefreshing({ metadata, spec }: Application): boolean {
  // Argo CD's API also requests a hydration for Applications without a hydrator.
  const keys = spec?.sourceHydrator ? [REFRESH, HYDRATE] : [REFRESH];
  return keys.some(key => metadata.annotations?.[key]);
}

export function projectOf({ spec }: Application): string {
  return spec?.project || 'default';
}

/** The settings of the automated sync, if it is enabled. */
export function automationOf({ spec }: Application) {
  const { automated } = spec?.syncPolicy ?? {};
  return automated?.enabled === false ? undefined : automated;
}

export function revisionsOf({ revision, revisions }: Revisions = {}): string[] {
  return revisions?.length ? revisions : [revision || []].flat();
}

export function sourcesOf({ source, sources }: Sources = {}): Source[] {
  return sources?.length ? sources : [source ?? []].flat();
}
