import {
  Stage,
  StagePermissions,
} from '@promotions/backstage-plugin-promotions-common';

/** An authenticated and authorized caller. */
export interface Actor {
  /** Entity ref of the user, or `service:<subject>`. */
  ref: string;
  kind: 'person' | 'service';
  /** The stage, as it was when the caller's permission was checked. */
  permitted?: Pick<Stage, 'environment'>;
  /**
   * Whether the caller may promote to the stage, which an approval without
   * `from` requires. Optional. Defaults to no.
   */
  mayPromote?(stage: string): boolean;
}

/** The caller of a board query. */
export interface Viewer extends Actor {
  /** Stages whose names must not appear in any message. Defaults to none. */
  hidden?: ReadonlySet<string>;
  /** Whether the caller may see a stage of any pipeline. Defaults to all. */
  seesStage?(pipelineId: string, stage: string): Promise<boolean>;
}

/**
 * The caller's permissions, resolved by the router. The engine only returns
 * them.
 */
export interface BoardPermissions {
  stage(stage: {
    name: string;
    labels: Record<string, string>;
  }): StagePermissions;
  createFreight: boolean;
  /** Whether the caller may reject freight for the whole pipeline. */
  reject: boolean;
  refresh: boolean;
}

/** An authenticated sender of deployment events. */
export interface EventSender {
  name: string;
  /** Whether the sender may report for the entity's pipelines. */
  mayReportFor(entity: Record<string, unknown>): boolean;
}

/** The response to a deployment event. */
export interface EventOutcome {
  /** HTTP status code. */
  status: 202 | 403 | 404 | 422;
  message: string;
}
