import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  MemberDoubt,
  PromotionPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** One stage of a train. Its state is that of its promotions. */
export interface StoredMember {
  pipelineId: string;
  stage: string;
  wave: number;
  /** IDs of the freight to promote. In an undo, it is read again at the member's turn. */
  freight: string[];
  /** The versions of that freight's artifacts, for the `dependency` requirements of later members. */
  versions: string[];
  /** IDs of the members that its own `dependency` requirements refer to. */
  requires: string[];
  /** The caller who was authorized to promote it, and the stage's environment at that time. */
  requester: {
    ref: string;
    kind: 'person' | 'service';
    permitted?: { environment?: string };
  };
  leftOut?: { by: string; message: string };
  /** Why its promotion could not be requested. */
  refusal?: string;
  /** The kind of doubt about its release that a user has accepted, so that the train continues. */
  accepted?: MemberDoubt['kind'];
  /** In an undo, whether the version that it replaces is marked as bad. */
  marks?: boolean;
}

/** A train: the members that users have requested, and the waves that may start so far. */
export interface StoredTrain extends TrainFence {
  title: string;
  reason?: string;
  environment: string;
  system?: string;
  requestedBy: string;
  createdAt: string;
  undoOf?: string;
  /** IDs of the trains that roll it back, oldest first. A later one completes an earlier one. */
  undos?: string[];
  /** The IDs of the freight of all selected stages, also of skipped ones, for a train that continues it. */
  selection?: Array<{ pipelineId: string; freight: string[] }>;
  members: StoredMember[];
  /** Set once every member has its request. Until then, a refusal withdraws the train. */
  isRequested?: boolean;
  /** The last wave whose members may start. 0 before the first. */
  openWave: number;
  closed?: {
    state: 'released' | 'withdrawn' | 'rolledBack';
    at: string;
    by?: string;
  };
  /** Keys of the approvals and the stops that were notified. */
  notified?: { approvals: string[]; stops: string[]; isStopped: boolean };
}

/** The revision of a train that a writer has read. The write fails if it has changed since. */
export interface TrainFence {
  id: string;
  revision: number;
}

/** A promotion of a train, with what it replaces. */
export type TrainPromotion = Promotion &
  Pick<PromotionPlan, 'replaces' | 'actual'>;

/** The train was modified since it was read. The caller should read it again. */
export class TrainChangedError extends Error {
  override name = 'TrainChangedError';
}

export function memberId({
  pipelineId,
  stage,
}: {
  pipelineId: string;
  stage?: string;
}): string {
  return `${pipelineId}/${stage ?? ''}`;
}
