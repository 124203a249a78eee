import { Decision } from './decision';
import { OutsideChange } from './desiredState';
import { DocumentError } from './documentError';
import { Freight } from './freight';
import { Promotion } from './promotion';
import { RollbackEvidence } from './rollback';
import { CurrentFreight, Hold, TaskPhase } from './stage';
import { StageStatus } from './stageStatus';
import { TimelineEntry } from './timeline';

type RunData = { run: string; round: number };
type PhaseData = RunData & { phase: TaskPhase };
/** `members` lists the freight IDs of a set, and is absent for one version. */
type SetData = { members?: string[] };
type TargetData = {
  event?: string;
  pipeline: string;
  target: string;
  phase: string;
  revision?: string;
};
type ApprovalData = { gate: string; comment?: string; decision: Decision };
type OverrideData = { gates: string[]; overrides: string[] };

/**
 * The data of each kind of timeline entry. Stored entries are never migrated,
 * so a field that is added to an existing kind must be optional.
 */
export interface TimelineData {
  'condition.reported': {
    type: string;
    target?: string;
    from?: string;
    source?: string;
  };
  'document.broken': { ref: string; errors: DocumentError[] };
  'document.changed': { ref: string };
  'document.mended': { ref: string };
  'document.moved': { ref: string };
  'event.ignored': undefined;
  'forge.reported': undefined;
  'forge.unreported': undefined;
  'freeze.changed': { freeze: string };
  'freeze.ended': { freeze: string };
  'freeze.set': { freeze: string };
  'freight.cleared': undefined;
  'freight.clearingWithdrawn': undefined;
  'freight.created': undefined;
  'freight.rejected': undefined;
  'freight.rejectionLifted': undefined;
  'freight.restored': undefined;
  'freight.retracted': undefined;
  'freight.updated': Partial<Pick<Freight, 'alias' | 'labels' | 'metadata'>> & {
    step?: string;
  };
  'freight.withdrawn': undefined;
  'gate.approvalWithdrawn': ApprovalData;
  'gate.approved': ApprovalData;
  'gate.approverDenied': undefined;
  'gate.overridden': OverrideData & {
    reason: string;
    expiresAt: string;
    decision: Decision;
  };
  'gate.overrideRevoked': OverrideData;
  'gate.rejected': ApprovalData;
  'hold.lifted': undefined;
  'hold.set': Hold | undefined;
  'origin.noted': undefined;
  'origin.retired': undefined;
  'pipeline.archived': undefined;
  'pipeline.confirmed': { reason?: string };
  'pipeline.continued': {
    from: string;
    to: string;
    replaces: string;
    reason?: string;
  };
  'pipeline.restored': undefined;
  'pipeline.unconfirmed': undefined;
  'policy.changed': { policy: string };
  'policy.ended': { policy: string };
  'policy.set': { policy: string };
  'promotion.abortRequested': undefined;
  'promotion.aborted': undefined;
  'promotion.confirmed': { plan?: string; previousRequester: string };
  'promotion.created': Pick<
    Promotion,
    'decision' | 'reason' | 'rollback' | 'rollbackOf'
  > & { policy?: string; retryOf?: string; evidence?: RollbackEvidence };
  'promotion.errored': undefined;
  'promotion.failed': undefined;
  'promotion.declined': { comment?: string };
  'promotion.planChanged': undefined;
  'promotion.started': { decision: Decision };
  'promotion.succeeded': undefined;
  'rollback.refused': SetData & { policy?: string; evidence: RollbackEvidence };
  'rollout.advanced': { action: string; application: string; name?: string };
  'run.aborted': PhaseData;
  /** `allowedBy` has the approvals and overrides for the change log. */
  'run.rerun': PhaseData & { allowedBy?: object };
  'stage.adopted': {
    value: string;
    commits: NonNullable<CurrentFreight['adoptedFrom']>;
  };
  'stage.changedOutside': Omit<OutsideChange, 'replaced' | 'ineffective'> & {
    repository: string;
    branch: string;
    target?: string;
    value: string;
    /** Set only for the commit that the stage now differs by. */
    replaced?: string[];
    ineffective?: true | OutsideChange['ineffective'];
    paused?: boolean;
    /** Whether another target already reported this commit. */
    repeated?: boolean;
  };
  'stage.failed': RunData & SetData & { state?: StageStatus };
  /** `environment` is the one that the stage belonged to before. */
  'stage.madeExternal': { environment?: string };
  'stage.passed': undefined;
  /** `restricted` is set if a freeze or a rejection applied. */
  'stage.released': NonNullable<CurrentFreight['external']> & {
    /** The start of its stay. */
    since: string;
    restricted?: true;
  };
  'stage.renamed': { from: string };
  'stage.revertedOutside': { target: string; value: string };
  'stage.verified': undefined;
  'stage.warned': PhaseData & SetData;
  'step.notified': {
    key: string;
    /** Entity refs, separated by spaces. */
    to: string;
    severity: 'low' | 'normal' | 'high' | 'critical';
    /** Display name of the set. */
    set?: string;
  };
  'step.published': {
    key: string;
    topic: string;
    /** Serialized as JSON. */
    payload: string;
    /** Key under which the entry's ID is added to the payload. */
    idKey?: string;
  };
  'target.drifted': TargetData;
  'target.reported': TargetData;
  'task.failed': PhaseData & { task: string; blocking: boolean };
}

export type TimelineKind = keyof TimelineData;

/** Turns a map from kind to data into a union that narrows by `kind`. */
export type ByKind<Data> = {
  [K in keyof Data]: undefined extends Data[K]
    ? { kind: K; data?: Data[K] }
    : { kind: K; data: Data[K] };
}[keyof Data];

/** The fields that all kinds of entries share, except the ID. */
export type EntryFields = Omit<TimelineEntry, 'id' | 'kind' | 'data'>;

/** An entry that has not been stored yet. */
export type NewTimelineEntry = EntryFields & ByKind<TimelineData>;

/** A stored entry, whose `data` narrows by `kind`. */
export type TypedTimelineEntry = NewTimelineEntry & { id: string };
