import {
  BoardStage,
  CreatePromotionResponse,
  Freight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';

/** Props that the promote and the break-glass dialog share. */
export interface DraftDialogProps {
  pipelineId: string;
  stage: BoardStage;
  freight: Freight;
  /** Set if the user chose Roll back. Otherwise, the versions decide. */
  isRollback?: boolean;
  /** Initial value of the reason field. */
  reason?: string;
  /** IDs of freight from other origins to promote with it. */
  with?: string[];
  /** IDs of the stage's promoted freight, as the request's precondition. */
  seen: string[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  onClose(): void;
  /** `response` is undefined if gates were overridden without promoting. */
  onDone(response: CreatePromotionResponse | undefined): void;
}

/** Returns the IDs of all freight that the dialog promotes. */
export function draftFreightIds(draft: DraftDialogProps): string[] {
  return [draft.freight.id, ...(draft.with ?? [])];
}
