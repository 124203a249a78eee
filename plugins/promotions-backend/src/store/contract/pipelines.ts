import {
  DocumentStatus,
  Environment,
  Freeze,
  Freight,
  Gate,
  Page,
  Pipeline,
  PipelineSnapshot,
  PipelineSummary,
  Policy,
  StageRun,
  Wait,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineChanges } from './changes';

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

/** Pipelines, their documents, and what a pass reads and writes. */
export interface PipelineStore {
  /**
   * Makes or updates the pipeline of (entityRef, ref), also by several
   * replicas at once. A broken document never replaces a good one.
   *
   * Where something changed that a decision or a reader may see (document,
   * entity, errors, state), the revision is raised and a pipeline that has a
   * document is due at once. Appends `document.changed`, `document.broken`,
   * `document.mended` and `pipeline.restored` (it was archived) to the
   * timeline. The state is `Broken` while the latest reading is, also where an
   * older document is in force.
   */
  savePipelineDocument(
    update: PipelineDocumentUpdate,
    now: Date,
  ): Promise<PipelineSummary & Pick<DocumentReading, 'declared'>>;
  /** Of the pipelines of the entities that are not archived. */
  listReadings(entityRefs: string[]): Promise<DocumentReading[]>;
  /** Good documents were read again, and are as they were. */
  noteRead(ids: string[], now: Date): Promise<void>;
  /**
   * Archives the pipelines of the entity that are not among `keepRefs`, with
   * `pipeline.archived` in their timelines; returns how many. Nothing is
   * deleted but what they wait for, and nothing that is archived is ever due.
   */
  archivePipelines(
    entityRef: string,
    keepRefs: string[],
    now: Date,
  ): Promise<number>;
  /** Entity refs that have a pipeline that is not archived. */
  listPipelineEntities(): Promise<string[]>;
  getPipeline(id: string): Promise<PipelineSummary | undefined>;
  /** With the document in force; without one where none was good yet. */
  openPipeline(
    id: string,
  ): Promise<{ summary: PipelineSummary; pipeline?: Pipeline } | undefined>;
  getPipelineDocument(id: string): Promise<
    | {
        /** What is in force; absent when no document was good yet. */
        pipeline?: Pipeline;
        /** Text of what is in force. */
        source?: string;
        /** Of the last reading, good or broken. */
        etag?: string;
        /** As of the last reading of the document. */
        entity: Record<string, unknown>;
      }
    | undefined
  >;
  /** By name. */
  listPipelines(query: {
    entityRef?: string;
    entityRefs?: string[];
    state?: PipelineSummary['state'];
    limit: number;
    cursor?: string;
  }): Promise<Page<PipelineSummary>>;
  /** Names of all stages that something has ever happened in. */
  listStageNames(pipelineId: string): Promise<string[]>;
  /**
   * Lets pipelines rest that only wait for a condition to expire within the
   * next minutes, where its time has been extended: `wakeAt` is later then.
   */
  restPipelines(now: Date): Promise<void>;
  /**
   * Ids of pipelines whose `wakeAt` has passed, or which have events that no
   * pass has seen; who has waited longest comes first.
   */
  duePipelines(now: Date, limit: number): Promise<string[]>;
  /**
   * Makes pipelines due at once, of all that are not archived and have a
   * document; all of them where none are named. It raises their revision, so
   * that nothing is written any more that was decided before.
   */
  wakePipelines(now: Date, ids?: string[]): Promise<void>;
  /** The earliest `wakeAt` of all, or of those after that instant. */
  nextWakeAt(after?: Date): Promise<string | undefined>;
  /**
   * Everything is of one instant, read with a bounded number of queries,
   * whatever the size of the pipeline. Undefined where there is no such
   * pipeline, or it never had a good document.
   *
   * @param options - `freightLimit` (5,000) cuts the freight, newest first;
   * what is current, pending or running somewhere, and what `freight` names by
   * id or alias, is always included, after the newest. The promotions are all that are in flight, the newest that
   * ended of each stage and included freight, and the newest that ended of each stage.
   *
   * `administrationGates` are gates that the configuration adds: locks and
   * dependencies that they ask for are read as well, as are those of the
   * document and of the policies of the database.
   *
   * `toShow` is for who only looks: of what has not changed since, the store
   * may give what it gave before, and nobody may change that. Events, and what
   * promotions left outside, may be those of then.
   */
  readSnapshot(
    id: string,
    options?: {
      freightLimit?: number;
      freight?: string[];
      administrationGates?: Gate[];
      toShow?: boolean;
      /** Reads `left` even if no report waits to be matched. */
      withLeft?: boolean;
    },
  ): Promise<StoredSnapshot | undefined>;
  /**
   * What there is to know of it to look at its conditions; undefined as for
   * `readSnapshot`.
   */
  readWatched(id: string): Promise<WatchedSnapshot | undefined>;
  /** By pipeline id: freight whose approvals or overrides lack a plan. */
  listFreightWithoutPlans(now: Date): Promise<Map<string, string[]>>;
  /** Ids of the pipelines whose task authorizations lack an environment. */
  listPipelinesWithUnboundTasks(): Promise<string[]>;
  /**
   * Writes all changes if the pipeline still has the revision, and raises it;
   * else nothing. Answers of checks and overrides that have not counted for
   * long are forgotten with it.
   *
   * @throws RevisionConflictError when somebody was faster: decide again
   * @throws LeaseLostError see `promotionsUpdated`
   * @throws ConflictError when an alias is taken
   */
  applyChanges(
    id: string,
    revision: number,
    changes: PipelineChanges,
    now: Date,
  ): Promise<void>;
}
