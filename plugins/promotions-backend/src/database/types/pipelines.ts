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
  StoredDesiredState,
} from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * The part of a snapshot that comes from the database. The engine adds the
 * effects of policies and freezes, and group memberships, from the
 * configuration and the catalog.
 */
export type StoredSnapshot = Omit<
  PipelineSnapshot,
  | 'autoPromotion'
  | 'autoRollback'
  | 'mandatoryGates'
  | 'freezes'
  | 'people'
  | 'overrideContacts'
  | 'passiveSteps'
  | 'buildingStages'
  | 'pausedSince'
  | 'releaseDefaults'
  | 'setupProblems'
> & {
  /** All stored policies, in evaluation order. */
  policies: Policy[];
  /** All stored freezes that have not been deleted. */
  allFreezes: Freeze[];
  /** All stored environments, strictest last. */
  environments: Environment[];

  summary: PipelineSummary;
  /** When the pipeline is next due, or null if nothing is scheduled. */
  wakeAt: string | null;
  /** Whether `freight` contains all freight of the pipeline. */
  isWhole: boolean;
  /** For display, if it is not whole: the number of freight in the pipeline. */
  freightTotal?: number;
  /** For display: the stages whose failures until `since` may be omitted. */
  failuresSince?: Array<{ stage: string; since: string }>;
  /**
   * Present if the pipeline only waits for a condition to expire; see `Waking`.
   */
  restsUntil?: string | null;
};

/** The result of reading a document. */
export interface PipelineDocumentUpdate {
  entityRef: string;
  /** The resolved reference, unique within the entity. */
  ref: string;
  /** The entity's pipeline that the document continues. Defaults to that of `ref`. */
  id?: string;
  /** Pause automation until `PipelineIdentities` has compared it with other pipelines. */
  checkIdentity?: boolean;
  /** `inForceSince` is ignored; the store sets it. */
  status: DocumentStatus;
  /** Present if the document is valid. Replaces the active pipeline. */
  pipeline?: Pipeline;
  /** The document text. Stored only if the document is valid. */
  source?: string;
  /** The ETag of this read, whether or not the document is valid. */
  etag?: string;
  /** The fields of the catalog entity that expressions can read. */
  entity: Record<string, unknown>;
  /** The user whose template rollout caused the change. */
  actor?: string;
}

/** The state of a pipeline's document at its last read. */
export interface DocumentReading {
  id: string;
  entityRef: string;
  /** Incremented when the document or the entity changes. */
  declared: number;
  state: DocumentStatus['state'];
  /** Also true for a valid document whose host failed at the last read. */
  hasErrors: boolean;
  /** Absent for local files and templates. */
  url?: string;
  /** Time of the last read attempt, in milliseconds. */
  readAt: number;
}

/** The part of a snapshot that is needed to probe conditions. */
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
  revision: number;
  /** See `DeclaredPipeline.declared`. */
  declared: number;
  desiredStates: StoredDesiredState[];
  /** The running promotions. */
  promotions: PipelineSnapshot['promotions'];
  /** Changes with the document, the entity, and the versions and releases of the stages. */
  watchRevision: number;
  /** The freight that is current in any stage, or that a target reports. */
  freight: Freight[];
  /** The runs in progress. */
  runs: StageRun[];
};
