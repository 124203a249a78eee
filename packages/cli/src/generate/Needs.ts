import type { PipelineDocument } from '@promotions/backstage-plugin-promotions-common';

export interface GeneratedPipeline {
  document: PipelineDocument;
  needs: Needs;
}

export const WHOLE_REPOSITORY = '';

/** Stands for a file that the user must name in the generated document. */
export const UNKNOWN_FILE = 'REPLACE-ME.yaml';

/** Something that administrators must grant or configure for a pipeline. */
export type Need = (
  | {
      /** A repository of a git host or registry. */
      type: 'repository';
      url: string;
      /** Branches that the stage pushes to, or merges into. */
      branches?: string[];
      /** Files and folders that steps change. Without any, it is read-only. */
      paths?: string[];
      /** Whether a step pushes images or charts to it. */
      registryPush?: boolean;
    }
  /** A file or folder that a stage writes, which its environment may own. */
  | { type: 'destination'; url: string; path: string }
  /** `host` or `host:port` of an HTTP service or a registry. */
  | { type: 'host'; host: string }
  /** A name in `promotions.secrets`. `source` says where its value is today. */
  | { type: 'secret'; name: string; source: string }
  /** A namespace in a cluster of Backstage's Kubernetes plugin. */
  | { type: 'cluster'; cluster: string; namespace: string; names?: string[] }
  /** Namespace resources that `kubernetes-job` Jobs use. */
  | {
      type: 'job';
      cluster: string;
      namespace: string;
      serviceAccounts?: string[];
      secrets?: string[];
      configMaps?: string[];
      tolerations?: string[];
      podLabels?: string[];
      podAnnotations?: string[];
    }
  /** A policy that promotes or rolls back automatically. */
  | { type: 'autoPromotion' | 'autoRollback'; stage: string }
  /** An environment to declare, instead of those inferred from the stages. */
  | { type: 'environment'; name: string; owns: object }
  /** A policy with requirements for every pipeline in an environment. */
  | { type: 'requirements'; name: string; environment: string; gates: object[] }
  /** An instruction that configuration cannot express. Becomes a comment. */
  | { type: 'note'; text: string }
) & {
  /** The stage that needs it, by its name in the pipeline document. */
  stage?: string;
};

/** Collects the needs of one pipeline, for the administrators' file. */
export class Needs {
  private readonly byKey = new Map<string, Need>();

  add(need: Need): void {
    this.byKey.set(JSON.stringify(need), need);
  }

  remove(isUnneeded: (need: Need) => boolean): void {
    this.byKey.forEach(
      (need, key) => isUnneeded(need) && this.byKey.delete(key),
    );
  }

  ofType<T extends Need['type']>(type: T): (Need & { type: T })[] {
    return [...this.byKey.values()].filter(
      (need): need is Need & { type: T } => need.type === type,
    );
  }
}
