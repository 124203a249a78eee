import { z } from 'zod';
import { decisionSchema } from '../../model';
import { Fields, Schema, timestamp } from '../../model/fields';
import {
  apiLimits,
  duration,
  freightRef,
  line,
  link,
  name,
  prose,
} from './text';
import { nextCursor } from './page';

/** @public */
export const setHoldFields = { reason: prose(apiLimits.reason).optional() };

/** @public */
export type SetHoldRequest = Fields<typeof setHoldFields>;

export const setHoldSchema: Schema<SetHoldRequest> =
  z.strictObject(setHoldFields);

/** @public */
export interface HoldRequest extends SetHoldRequest {
  stage: string;
  origin: string;
}

/** @public */
export const reportConditionFields = {
  status: line(apiLimits.labelValue),
  reason: line(apiLimits.labelValue).optional(),
  message: prose(apiLimits.reason).optional(),
  url: link.optional(),
  target: name
    .optional()
    .describe(
      'The target that the condition applies to. Defaults to the whole stage.',
    ),
  freight: freightRef
    .optional()
    .describe('The freight that the condition applies to.'),
  ttl: duration
    .optional()
    .describe('Duration, such as `10m`, after which the condition expires.'),
};

/** @public */
export type ReportConditionRequest = Fields<typeof reportConditionFields>;

export const reportConditionSchema: Schema<ReportConditionRequest> =
  z.strictObject(reportConditionFields);

/** @public */
export const decisionsFields = {
  at: timestamp.describe('The time at which all decisions were evaluated.'),
  items: z.array(decisionSchema),
  nextCursor,
};

/** @public */
export type Decisions = Fields<typeof decisionsFields>;

export const decisionsSchema: Schema<Decisions> = z.object(decisionsFields);
