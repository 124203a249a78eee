import { ControlPlane } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import { SimulatedWorkloads } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedWorkloads';

/** The object that deploys one directory to the namespace of its own name. */
export interface DeployedObject {
  name: string;
  service: string;
  stage: string;
  /** The directory. Defaults to the name of the stage. */
  path?: string;
  repository: string;
  isAutomated: boolean;
}

/** A real deployment tool on a real control plane, as its users operate it. */
export interface Deployer {
  readonly plane: ControlPlane;
  readonly workloads: SimulatedWorkloads;
  /** The URL and token of Argo CD's API. */
  readonly api?: { url: string; token: string };
  create(object: DeployedObject): Promise<void>;
  /** Makes the tool read git, as a webhook does. */
  refresh(name: string): Promise<void>;
  /** Applies what git has. */
  sync(name: string): Promise<void>;
  /** Returns an action that does what `argocd app rollback` does, if the history allows one. */
  findRollback(name: string): Promise<(() => Promise<void>) | undefined>;
  stop(): Promise<void>;
}

export function buildAnnotations({ service, stage }: DeployedObject) {
  return {
    'promotions.entityRef': `component:default/${service}`,
    'promotions.stage': stage,
  };
}
