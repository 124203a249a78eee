import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from './fields';

/** @public */
export const requestStatusFields = {
  state: z
    .enum([
      'waiting',
      'needsApproval',
      'needsOverride',
      'rejected',
      'declined',
      'unattainable',
      'outdated',
    ])
    .describe(
      '`waiting`: for a time, a check or another stage. The last four do not start unless a user acts.',
    ),
  since: timestamp.describe('When it entered the state.'),
  requirements: z
    .array(text)
    .optional()
    .describe(
      'Ids of the requirements to override, that cannot be met, or that wait for an earlier stage to recover.',
    ),
  outdatedBy: z.enum(['plan', 'recovery']).optional(),
  awaitsUpstream: flag
    .optional()
    .describe(
      'Set while it waits only because its version fails in an earlier stage. A user can start it.',
    ),
  awaitsTurn: flag
    .optional()
    .describe(
      'Set while it has met all that it can, and waits for its turn in a train.',
    ),
  declined: z.object({ by: text, comment: text.optional() }).optional(),
  renewedAt: timestamp.optional().describe('When it was requested again.'),
  hadProblem: flag
    .optional()
    .describe('Set if a user rolled back an unhealthy or stalled stage.'),
  recoveredAt: timestamp.optional().describe('When that problem ended.'),
};

/**
 * What a pending promotion is waiting for.
 *
 * @public
 */
export type RequestStatus = Fields<typeof requestStatusFields>;

export const requestStatusSchema: Schema<RequestStatus> =
  z.object(requestStatusFields);

export type RequestState = RequestStatus['state'];

const LIVE: RequestState[] = ['waiting', 'needsApproval', 'needsOverride'];

/** Whether a pending promotion starts as soon as its requirements are met. */
export function isLiveRequest({ request }: { request?: RequestStatus }) {
  return LIVE.includes(request?.state ?? 'waiting');
}

/**
 * Whether the reason for a request no longer applies: a user has declined or rejected it, or
 * the stage has recovered. A request that is merely stuck is not dismissed, because the
 * requester's judgment of the version still stands.
 */
export function isDismissedRequest({ request }: { request?: RequestStatus }) {
  const { state, outdatedBy } = request ?? {};
  return (
    state === 'declined' || state === 'rejected' || outdatedBy === 'recovery'
  );
}
