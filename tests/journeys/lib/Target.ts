import { RunningBackend } from '@promotions/testkit/backend';
import { GitOps } from './GitOps';
import { StageName } from './manifests';

/** The Deployment of a stage. */
export interface Workload {
  image: string;
  replicas: number;
}

/** The controller and cluster that deploy the stages of one journey. */
export interface Target {
  /** The settings that connect Promotions to the target. */
  readonly connection: {
    /** Keys of the document's `spec.promotion`. */
    promotion?: object;
    /** Returns keys of a stage in the document. */
    stage?(name: StageName): object;
    senders?: object[];
    kubernetesUrl?: string;
    /** The setting `promotions.argocd`. */
    argocd?: object;
    /** The `clusters` of the grant and of production. Defaults to Argo CD's namespace. */
    clusters?: { granted: object[]; production: object[] };
  };
  /** The rollbacks that users made in the cluster, oldest first. */
  readonly rollbacks?: Array<{ stage: StageName; image: string }>;
  workload(stage: StageName): Promise<Workload>;
  /** Whether the stage's pods fail outside a rollout. */
  isDown?(stage: StageName): boolean;
  /** Syncs the head of the branch. */
  sync(stage: StageName): Promise<void>;
  /** Deploys and reports new commits. Absent if the target runs by itself. */
  reconcile?(backend: RunningBackend): Promise<void>;
}

/** Starts a target on which all stages run what git has. */
export type StartTarget<T extends Target> = (
  component: string,
  gitOps: GitOps,
) => Promise<T>;

/** The metadata of a stage's Application, as in the recipe. */
export function applicationMetadata(component: string, stage: StageName) {
  return {
    name: `${component}-${stage}`,
    annotations: {
      'promotions.entityRef': `component:default/${component}`,
      'promotions.stage': stage,
    },
  };
}
