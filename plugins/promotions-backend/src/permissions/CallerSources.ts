import {
  BasicPermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  PipelinePermission,
  Stage,
  StagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Environments } from '../outbound/environments/Environments';
import { CallerRelations } from './CallerRelations';
import { PipelineResource, StageResource } from './filters';

/** A permission on a pipeline or a stage. */
export type PromotionsPermission = PipelinePermission | StagePermission;

/** The stage fields that permission rules evaluate. */
export type NamedStage = Pick<
  Stage,
  'name' | 'labels' | 'environment' | 'formerNames'
>;

/** The dependencies of a {@link Caller}. */
export interface CallerSources {
  /** Says how the caller could get a permission that is denied, if that is known. */
  explainDenial(permission: Permission): string | undefined;
  /**
   * Returns the caller's decisions in the order of the permissions, using one
   * request.
   */
  decide(permissions: PromotionsPermission[]): Promise<PolicyDecision[]>;
  /** Whether the caller has a basic permission. */
  allows(permission: BasicPermission): Promise<boolean>;
  /**
   * Returns the owners of each entity in the order of the refs, or undefined
   * for an entity that the caller may not see.
   */
  owners(entityRefs: string[]): Promise<Array<string[] | undefined>>;
  /** Whether the caller may read every entity, including removed ones. */
  readsAllEntities(): Promise<boolean>;
  relations: CallerRelations;
  environments(): Promise<Environments>;
  appliesToPipeline(
    decision: PolicyDecision,
    pipeline: PipelineResource,
  ): boolean;
  appliesToStage(decision: PolicyDecision, stage: StageResource): boolean;
  /**
   * Returns the refs of the entities that the caller may see and whose
   * pipelines can satisfy the decision. Undefined if there are too many, or if
   * the decision does not restrict owners.
   */
  entitiesOf(decision: PolicyDecision): Promise<string[] | undefined>;
}
