/**
 * A permission check that depends on the request or on stored data. The backend
 * runs it instead of the default check, before the handler.
 */
export type PermissionCheck =
  /** Also requires the permission to manage policies. */
  | 'andManagePolicies'
  /** Also requires unconditional read access to pipelines, stages and entities. */
  | 'andReadEverything'
  /** Also requires the permission to override, if the body has `override`. */
  | 'andOverrideIfRequested'
  /** An approval without `from` also requires the permission to promote. */
  | 'asApprover'
  /** Like `andManagePolicies`, but the catalog plugin needs no permission. */
  | 'orCatalogPlugin'
  /** Not required if the freight is waiting for the caller's approval. */
  | 'orPendingApproval'
  /** The permission to promote is enough unless the hold is deliberate. */
  | 'orPromoteIfNotDeliberate'
  | 'inStageOfOverride'
  /** In the given stage, or in every stage if none is given. */
  | 'inRejectedStages'
  /** Also in the environments that the stored rejection applies to. */
  | 'inStagesOfRejection'
  /** In every stage of this and the earlier pipeline. */
  | 'inBothPipelines'
  /** On the entity in the body, which may have no pipeline. */
  | 'onEntity'
  /** In each member of a train that the request affects. The handler checks it. */
  | 'perMember'
  /** Filters the result instead of refusing the request. */
  | 'perItem';
