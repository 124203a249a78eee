import {
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { Actor } from '../../callers';
import { PromotionIntent } from './intent';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/** A request for a promotion or a retry, and its caller. */
export interface Submission {
  intent: PromotionIntent;
  actor: Actor;
  /** The caller's `Idempotency-Key` header. */
  callerKey?: string;
}

/** A submission whose stage and freight have been found in a snapshot. */
export interface ResolvedSubmission extends Omit<Submission, 'callerKey'> {
  access: PipelineAccess;
  before: EngineSnapshot;
  now: Date;
  stage: Stage;
  /** The freight to promote: one version, or a set with one from each origin. */
  members: FreightWithStatus[];
  idempotencyKey?: string;
}
