import { GenerationReport } from '@promotions/backstage-plugin-promotions-common';

type EntityReport = GenerationReport['entities'][number];

/** The result of matching one entity's annotations. */
export interface GeneratedSpec<State = unknown> extends Pick<
  EntityReport,
  'problems' | 'unmatched'
> {
  /** The `spec` of its document. Absent if the entity gets no pipeline. */
  spec?: object;
  /** JSON that is stored with the pipeline, and passed to the next generation. */
  state?: State;
  /** Whether its pipeline sends notifications. Defaults to false. */
  notify?: boolean;
  /** The stages that are known to be production. Defaults to the last. */
  finalStages?: string[];
}

/** Checks which registries and folders a team's own document would be allowed to access. */
export interface DraftAccess {
  /** @param image - an image repository, without a tag */
  mayPoll(image: string): boolean;
  mayFillIn(repository: string, folder: string): boolean;
}

/** A draft from which a team can write its own pipeline document. */
export interface DraftSpec {
  /** Each stage has all keys of its `promotion`. */
  spec: {
    image?: string;
    stages: Array<{ name: string; promotion: Record<string, unknown> }>;
  };
  /** An image that the stages run, even if `spec` omits it. */
  image?: string;
  /** What the team must add before it can promote, in full sentences. */
  notes: string[];
}

/** Matches entities against one snapshot of the deployment tool's objects. */
export interface Generation<State = unknown> {
  instances: GenerationReport['instances'];
  /** @param entity - the stored fields of the entity */
  generate(
    entity: Record<string, unknown>,
    previous?: State,
  ): Promise<GeneratedSpec<State>>;
  /** Lists the objects that none of the entities selects. */
  listUnselected(
    entities: Array<Record<string, unknown>>,
  ): GenerationReport['unselected'];
}

/** Generates documents for the components that have neither a document nor a template. */
export interface PipelineGenerator<State = unknown> {
  /** A component is a candidate if it has any of these annotations. */
  annotations: string[];

  /** Does not reject during an outage, which `instances` reports instead. */
  read(): Promise<Generation<State>>;
  /** @param state - of the entity's last generation */
  draft(
    entity: Record<string, unknown>,
    state: State,
    access: DraftAccess,
  ): DraftSpec;
  /** Calls the listener when a document may have changed. */
  onChange(listener: () => void): void;
}

/** The part of the extension point that is not in the stable API. */
export interface GeneratorRegistry {
  setPipelineGenerator(generator: PipelineGenerator): void;
}
