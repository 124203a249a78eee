import { CanaryAction } from '@promotions/backstage-plugin-promotions-common/internal';
import { Remote } from '@promotions/testkit/git';
import { ControlPlane } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';

/** The cluster name of each way to reach Argo CD. `limited` has only the manual's role. */
export const CLUSTERS = { api: 'hosted', kubernetes: 'limited', both: 'test' };

export type Transport = keyof typeof CLUSTERS;

/** The component of one case. Its Application and its namespace have its name. */
export interface Component {
  name: string;
  recording: string;
  transport: Transport;
  remote: Remote;
}

/** A state of the Application and of its Rollout `web`. */
export interface Moment {
  version: string;
  health: 'Healthy' | 'Progressing' | 'Suspended' | 'Degraded';
  /** Starts at 1. */
  step?: number;
}

/** Argo CD and Argo Rollouts, real or replayed. */
export interface World {
  readonly plane: ControlPlane;
  readonly api: { url: string; token: string };
  /** Whether the pipeline has the step `argocd-sync`, and not only a condition. */
  readonly canSync: boolean;
  /** Long enough for the pods of a step to start. */
  readonly progressDeadline: string;
  /** Creates the Application, which runs 1.0.0. */
  add(component: Component): Promise<void>;
  /** Waits until the cluster is in a state. */
  reach(component: Component, moment: Moment): Promise<void>;
  /** Syncs a commit that no promotion made. */
  sync(component: Component): Promise<void>;
  setScore(component: Component, score: number): void;
  /** Runs an action as a user of Argo CD. */
  runAction(component: Component, action: string): Promise<void>;
  /** Returns the actions that Promotions has sent to Argo CD. */
  listActions(component: Component): Promise<string[]>;
  stop(): Promise<void>;
}

export const ARGO_CD_ACTIONS: Record<CanaryAction, string> = {
  continue: 'resume',
  retry: 'retry',
  finish: 'promote-full',
};

export function buildAnnotations(name: string) {
  return {
    'promotions.entityRef': `component:default/${name}`,
    'promotions.stage': 'prod',
  };
}
