import { z } from 'zod';
import { ClusterPlace } from '../model';

/**
 * The external resources that a step, condition source or freight source
 * accesses with a given configuration. See `OutboundNeeds` in promotions-node.
 *
 * @public
 */
export interface DocumentNeeds {
  repositories?: string[];
  urls?: string[];
  /** Topics of the events service. */
  topics?: string[];
  clusters?: ClusterPlace[];
}

/**
 * The position of a step in a document.
 *
 * @public
 */
export interface StepPlace {
  /** Name of its stage. */
  stage: string;
  /** Target names of every stage, by stage name. */
  stages: ReadonlyMap<string, readonly string[]>;
  /** Whether the step is a task or part of one. */
  task: boolean;
  /** Timeout in milliseconds from its first start, if the document sets one. */
  timeout?: number;
}

/**
 * A context-dependent validation error in a step.
 *
 * @public
 */
export interface StepProblem {
  /** Path within the configuration. Empty for the step as a whole. */
  path: Array<string | number>;
  /** User-facing message. */
  message: string;
}

/**
 * A value in a file that a step sets to the version.
 *
 * @public
 */
export interface StepVersionField {
  /** The file, relative to the working directory. */
  path: string;
  /** Optional. Defaults to YAML or JSON. */
  format?: 'env' | 'properties' | 'tfvars' | 'toml';
  /** Selects a document of the file, as in `yaml-update`. */
  document?: number | Record<string, unknown>;
  /** A key path, as in `yaml-update`. */
  key: string;
  /** Literal segments below `key`. `name=shop` selects a list item. */
  below?: string[];
}

/**
 * The effects of a step, which are known without running it. `config` is the
 * `with` of the document: it is not validated, has no defaults, and can contain
 * expressions.
 *
 * @public
 */
export interface StepDeclarations {
  /**
   * Whether the step deploys nothing, or reports it in `left` when it does. If
   * it fails or is aborted, the stage counts as unchanged.
   */
  passive?: boolean;
  /**
   * Returns what the step changes: `files` in the working directory, `artifacts`
   * in a registry, or other `resources` that its configuration names. Undefined
   * means unknown.
   */
  writes?(
    config: Record<string, unknown>,
  ): 'nothing' | 'files' | 'artifacts' | 'resources' | undefined;
  /** Returns the values in files that the step sets to the version. */
  versionFields?(
    config: Record<string, unknown>,
    context: {
      /** Repositories of the images that the stage can receive. */
      images: string[];
      /** Whether a part of `config` reads `freight`, and no secret. */
      isVersion(value: unknown): boolean;
    },
  ): StepVersionField[];
}

/**
 * The part of a `StepRunner` that document validation needs.
 *
 * @public
 */
export interface StepKind extends StepDeclarations {
  /** Shown in editors. */
  description?: string;
  schema: { config: z.ZodType; output?: z.ZodType };
  /** The keys of the configuration that accept secrets. Defaults to all. */
  secretFields?: string[];
  needs?(config: unknown): DocumentNeeds;
  /**
   * Returns the errors in the configuration that depend on the step's position.
   */
  problems?(config: unknown, place: StepPlace): StepProblem[];
}

/**
 * The part of a `ConditionSource` or `FreightSource` that document validation
 * needs.
 *
 * @public
 */
export interface SourceKind {
  /** Shown in editors. */
  description?: string;
  schema: z.ZodType;
  /** The keys of the configuration that accept secrets. Defaults to all. */
  secretFields?: string[];
  /** Rejects expressions in the configuration of a policy's check. */
  literalInPolicies?: boolean;
  needs?(config: unknown): DocumentNeeds;
}

/**
 * The registered kinds, keyed by the names that documents use.
 *
 * @public
 */
export interface DocumentRegistry {
  steps: ReadonlyMap<string, StepKind>;
  conditionSources: ReadonlyMap<string, SourceKind>;
  freightSources: ReadonlyMap<string, SourceKind>;
}

/**
 * Checks which resources the pipelines of an entity can access. Each method
 * returns an error message that names the missing grant, or undefined if access
 * is allowed.
 *
 * @public
 */
export interface DocumentReach {
  repository(url: string): string | undefined;
  url(url: string): string | undefined;
  /** @param name - as in `secrets.<name>` */
  secret(name: string): string | undefined;
  /**
   * Checks a topic of the events service. Optional if no step publishes events.
   */
  topic?(topic: string): string | undefined;
  /** Optional if nothing accesses a Kubernetes cluster. */
  cluster?(place: ClusterPlace): string | undefined;
}

/** @public */
export interface ParsePipelineOptions {
  /** Maximum document size in bytes. Defaults to 1 MiB. */
  maxBytes?: number;
  /** If absent, access to external resources is not checked. */
  reach?: DocumentReach;
  /**
   * Names of the entity's other pipelines, mapped to the location of their
   * documents.
   */
  takenNames?: ReadonlyMap<string, string>;
  /**
   * Names of the environments. If absent, environment names are not checked.
   */
  environments?: ReadonlySet<string>;
}
