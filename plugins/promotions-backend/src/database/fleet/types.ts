import { Entity } from '@backstage/catalog-model';
import {
  MatrixCurrent,
  MatrixStage,
  DocumentError,
  MatrixRow,
  PipelineSummary,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';

export type Facet =
  | 'entityRef'
  | 'owner'
  | 'system'
  | 'domain'
  | 'type'
  | 'tag'
  | 'environment'
  | 'state'
  /** A state in an environment. */
  | 'cell';

export type FacetValue = [facet: Facet, value: string];

export type FleetOrder = 'name' | 'owner' | 'system';

export interface FleetStage
  extends
    Pick<Stage, 'labels' | 'environment' | 'formerNames'>,
    Omit<MatrixStage, 'current' | 'serving' | 'freeze' | 'promotable'> {
  /** IDs of the freezes that cover the stage, whether or not they are active. */
  freezes?: string[];
  /**
   * `behind` is computed later, because it depends on which stages the user can
   * see.
   */
  current: Array<Omit<MatrixCurrent, 'behind'> & Rank>;
  serving?: { version: string; ranks: Rank[] };
  /**
   * The matrix shows the suggestion in `next` only to a caller who can view one of these stages.
   */
  stagesWithSuggestion?: string[];
  /** From this time on, `next` may be outdated although the row is current. */
  nextValidUntil?: string;
  /** Set if `next` can also change with the pipelines of these entities. */
  relatedEntities?: string[];
}

/** The position of a version among those of its origin. */
export type Rank = { origin: string; newer: number };

/** The summary of a pipeline that lists use. */
export interface FleetPipeline {
  id: string;
  entityRef: string;
  name: string;
  title?: string;
  entityTitle?: string;
  owners: string[];
  systems: string[];
  /** The entity's own domains, excluding those of its systems. */
  domains: string[];
  type?: string;
  tags: string[];
  broken: boolean;
  documentError?: MatrixRow['documentError'];
  /** Upstream first. */
  stages: FleetStage[];
}

/** The projection of one pipeline revision. */
export interface Projected {
  id: string;
  revision: number;
  /** Absent if the pipeline is archived. */
  listed?: {
    pipeline: FleetPipeline;
    keys: Record<FleetOrder, string>;
    names: string;
    facets: FacetValue[];
  };
}

/** The fields of a row that exist even if the pipeline has no valid document. */
export interface RowSource extends Pick<
  PipelineSummary,
  'id' | 'entityRef' | 'revision' | 'state'
> {
  entity: Partial<Entity>;
  /** Set if the document is invalid. */
  invalid?: { errors: DocumentError[]; since?: string };
  /** The time to evaluate at, so that a revision always yields the same row. */
  updatedAt: Date;
  /** The row that is stored for this revision. */
  stored?: FleetPipeline;
}
