import { z } from 'zod';
import { Fields, Schema, text, timestamp } from './fields';
import { ActionKind } from './findingActions';
import { FindingKind } from './findingKinds';
import { TONES } from './findingTraits';
import { linkSchema } from './link';

/** @public */
export const findingFields = {
  kind: text.describe(
    'Such as `unhealthy` or `waitingForMerge`. Later versions may add kinds.',
  ),
  tone: z.enum(TONES),
  label: text.describe('One to three words.'),
  title: text.describe('One sentence, without the cause.'),
  summary: text.describe('The title with its cause.'),
  freight: z.array(text).describe('Ids of the freight that it is about.'),
  promotionId: text.optional().describe('The release that it is about.'),
  runId: text
    .optional()
    .describe('Present if it is about the stage run after the promotion.'),
  since: timestamp.optional(),
  cause: z.object({
    message: text.optional(),
    brief: text
      .optional()
      .describe(
        'The cause in one sentence, without its `target`. Defaults to the first sentence of `message`.',
      ),
    target: text
      .optional()
      .describe(
        'In a stage with several targets, the one that `message` begins with.',
      ),
    workload: text
      .optional()
      .describe(
        "Present if the cause is the state of this workload's pods, which `serving` counts.",
      ),
    by: text
      .optional()
      .describe('The user who paused, rolled back or declined.'),
    conditions: z
      .array(z.object({ type: text, target: text.optional() }))
      .optional(),
    commits: z.array(text).optional(),
    origin: text.optional(),
    system: text.optional().describe('The shared system that cannot be read.'),
    url: text.optional().describe('The pull request.'),
  }),
  lastChange: text
    .optional()
    .describe(
      'For a failure, a sentence that names the last change, or its age.',
    ),
  links: z
    .array(linkSchema)
    .optional()
    .describe('Where to investigate: the links of the affected targets first.'),
  needs: z
    .enum(['nobody', 'requester', 'owners', 'approvers', 'administrators'])
    .describe('Who must act.'),
  actions: z
    .array(
      z.object({
        kind: text.describe('Such as `rollBack`, `retry` or `merge`.'),
        text,
        freight: z.array(text),
        promotionId: text.optional(),
        runId: text.optional(),
        url: text.optional(),
      }),
    )
    .describe('What addresses the cause and is possible now, best first.'),
  detailOf: text
    .optional()
    .describe('The kind of the earlier finding that explains this one.'),
};

/**
 * One thing that is true of a stage, such as a failing health check or an open
 * pull request.
 *
 * @public
 */
export type Finding = Fields<typeof findingFields>;

export const findingSchema: Schema<Finding> = z.object(findingFields);

/** An action of a kind that this version knows. */
export type KnownAction = Finding['actions'][number] & { kind: ActionKind };

/** A finding of a kind that this version knows. */
export type KnownFinding = Omit<Finding, 'kind' | 'actions'> & {
  kind: FindingKind;
  actions: KnownAction[];
};

/**
 * Records that a finding has needed a person, so that it is notified only once.
 */
export type Incident = {
  stage: string;
  /** Identifies the occurrence within its stage. */
  key: string;
  freight: string[];
  /** The release for whose whole duration the incident stays open. */
  release?: string;
  /** For an approval, the users who were notified. For an alarm, the keys of its incidents. */
  notified?: string[];
  /** For an approval, the invited users whom the permission policy has denied. */
  denied?: string[];
  startedAt: string;
  /** Only a downtime and an alarm are stored after their end. */
  endedAt?: string;
};

/** Returns the key of the incident that lasts while an approval is waited for. */
export function approvalIncidentKey(wait: { freight: string; gate: string }) {
  return `approval/${wait.freight}/${wait.gate}`;
}

/** The key of the incident in which a stage is down. The delivery metrics read it. */
export const DOWNTIME = 'unhealthy';
