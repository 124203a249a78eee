import {
  MatrixCurrent,
  MatrixStage,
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
  extends Pick<Stage, 'labels' | 'environment'>,
    Omit<MatrixStage, 'current'> {
  /** How far behind it is depends on which stages the reader sees. */
  current: Array<Omit<MatrixCurrent, 'behind'> & { newer: number }>;
}

/** What lists know of a pipeline. */
export interface FleetPipeline {
  id: string;
  entityRef: string;
  name: string;
  title?: string;
  entityTitle?: string;
  owners: string[];
  systems: string[];
  /** Its own, without those of its systems. */
  domains: string[];
  type?: string;
  tags: string[];
  broken: boolean;
  /** Upstream first. */
  stages: FleetStage[];
}

/** A revision of a pipeline, as it is written for lists. */
export interface Projected {
  id: string;
  revision: number;
  /** Absent where it is archived. */
  listed?: {
    pipeline: FleetPipeline;
    keys: Record<FleetOrder, string>;
    names: string;
    facets: FacetValue[];
  };
}
