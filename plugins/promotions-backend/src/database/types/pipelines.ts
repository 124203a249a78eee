import {
  DocumentStatus,
  Environment,
  Freeze,
  Freight,
  Pipeline,
  PipelineSummary,
  Policy,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  Wait,
} from '@promotions/backstage-plugin-promotions-common/engine';

/**
 * What the snapshot has without configuration and catalog: what policies and
 * freezes mean for its stages, and who belongs to which group, is put in by
 * the engine.
 */
export type StoredSnapshot = Omit<
  PipelineSnapshot,
  'autoPromotion' | 'autoRollback' | 'mandatoryGates' | 'freezes' | 'people'
> & {
  /** All policies of the database, in their order. */
  policies: Policy[];
  /** All freezes of the database that have not been deleted. */
  allFreezes: Freeze[];
  /** All environments of the database, the strictest last. */
  environments: Environment[];
  /** What it waits for, as it was written last. */
  waits: Wait[];
  summary: PipelineSummary;
  /** When the pipeline is to be looked at again; null: not on its own. */
  wakeAt: string | null;
  /** Whether its freight is all that the pipeline has. */
  isWhole: boolean;
  /** Present where it only waits for a condition to expire: see `Waking`. */
  restsUntil?: string | null;
};

/** What the latest reading of a document found. */
export interface PipelineDocumentUpdate {
  entityRef: string;
  /** The resolved reference, unique within the entity. */
  ref: string;
  /** The entity's pipeline that the document continues. Defaults to that of `ref`. */
  id?: string;
  /** Pause automation until `PipelineIdentities` has compared it with other pipelines. */
  checkIdentity?: boolean;
  /** `inForceSince` is the store's to know, and not read. */
  status: DocumentStatus;
  /** Present when the document is good: replaces what is in force. */
  pipeline?: Pipeline;
  /** Text of the document; kept only with a good one. */
  source?: string;
  /** Of this reading, good or broken. */
  etag?: string;
  /** The catalog entity as far as expressions may see it. */
  entity: Record<string, unknown>;
}

/** How the document of a pipeline was read last. */
export interface DocumentReading {
  id: string;
  entityRef: string;
  /** Another one whenever document or entity have changed. */
  declared: number;
  state: DocumentStatus['state'];
}

/** A pipeline as far as it matters to look at its conditions. */
export type WatchedSnapshot = Pick<
  PipelineSnapshot,
  | 'pipelineId'
  | 'entityRef'
  | 'pipeline'
  | 'entity'
  | 'current'
  | 'targets'
  | 'conditions'
> & {
  /** Changes with the document, entity and stage versions of the pipeline. */
  watchRevision: number;
  /** The freight that is current in any stage. */
  freight: Freight[];
  /** Those that are in progress. */
  runs: StageRun[];
};
