import { z } from 'zod';
import { instantName, parenthetical } from '../lib/sentences';
import { Fields, flag, Schema, text, timestamp } from './fields';

export const CANARY_ACTIONS = ['continue', 'retry', 'finish'] as const;

export type CanaryAction = (typeof CANARY_ACTIONS)[number];

const canaryFields = {
  cluster: text,
  namespace: text.describe('The namespace of the Application.'),
  application: text,
  name: text.optional().describe('The name of the Rollout, if it is known.'),
  state: z
    .enum([
      'progressing',
      'analyzing',
      'timed',
      'paused',
      'inconclusive',
      'aborted',
      'suspended',
      'degraded',
    ])
    .describe(
      '`paused` and `inconclusive` wait for a person. `suspended` and `degraded` are the health of an Application whose Rollouts cannot be read.',
    ),
  since: timestamp
    .optional()
    .describe('When it entered that state, if it waits.'),
  until: timestamp.optional().describe('When a timed pause ends.'),
  revision: text
    .optional()
    .describe("The Rollout's newest revision. Absent if it cannot be read."),
  step: z.number().optional().describe('Starts at 1. Absent for blue-green.'),
  steps: z.number().optional(),
  weight: z
    .number()
    .optional()
    .describe(
      'The percentage of traffic for the newest revision. Absent without a traffic router.',
    ),
  stableWeight: z
    .number()
    .optional()
    .describe(
      'The percentage of traffic for the stable revision. An experiment can have the rest.',
    ),
  pods: z
    .object({ newest: z.number(), older: z.number() })
    .optional()
    .describe('Without a traffic router, the pods that share the traffic.'),
  images: z.array(text).optional().describe('Of the newest revision.'),
  version: text
    .optional()
    .describe('The new image tag. Absent if only other settings change.'),
  stableVersion: text.optional().describe('The image tag that it replaces.'),
  syncedRevisions: z
    .array(text)
    .optional()
    .describe('The revisions that the Application had synced.'),
  isSyncing: flag
    .optional()
    .describe('Set while a sync may still change the Rollout.'),
  isOutOfSync: flag.optional().describe('Set if the Rollout differs from git.'),
  cannotRetry: flag
    .optional()
    .describe('Set if a retry would be aborted again at once.'),
  isReadOnly: flag
    .optional()
    .describe('Set if Promotions has no Argo CD token for actions.'),
  message: text
    .optional()
    .describe('Why it was aborted, or why it cannot be read.'),
};

/** An Argo Rollout, canary or blue-green, that has not finished. */
export type Canary = Fields<typeof canaryFields>;

export const canarySchema = z.object(canaryFields);

/** @public */
export const boardCanaryFields = {
  ...canaryFields,
  target: text.optional(),
  freight: z
    .array(text)
    .optional()
    .describe("IDs of the stage's latest release, if it rolls that out."),
  action: z
    .enum(CANARY_ACTIONS)
    .optional()
    .describe('The action that it waits for, if Promotions can run it.'),
  blocker: text
    .optional()
    .describe('The freeze or objection that stops the action.'),
};

/**
 * An unfinished Argo Rollout of a stage.
 *
 * @public
 */
export type BoardCanary = Fields<typeof boardCanaryFields>;

export const boardCanarySchema: Schema<BoardCanary> =
  z.object(boardCanaryFields);

/** Whether a freeze or an objection stops an action. Nothing stops a rollback that has started. */
export function isStoppable(action: CanaryAction | undefined): boolean {
  return action !== undefined && action !== 'finish';
}

/** Identifies a Rollout across clusters. */
export function canaryKey(canary: Canary): string {
  const { cluster, namespace, application, name = '' } = canary;
  return [cluster, namespace, application, name].join('/');
}

/** Whether the Rollout itself was read, and not only its Application. */
export function hasCanaryDetails({ revision }: Canary): boolean {
  return revision !== undefined;
}

/** Identifies one wait of a Rollout, which one action ends. */
export function canaryPosition(canary: Canary): string {
  const { revision, step, state, since } = canary;
  return JSON.stringify([canaryKey(canary), revision, step, state, since]);
}

/** Returns full sentences: the state, and which version gets the traffic. */
export function describeCanary(canary: Canary): string {
  const { application, name, state, step, steps, until, message } = canary;
  const subject = name
    ? `Rollout ${name} of ${application}`
    : `Application ${application}`;
  const place = step ? ` at step ${step} of ${steps}` : '';
  const states: Record<Canary['state'], string> = {
    progressing: `is in progress${place}`,
    analyzing: `is running its analysis${place}`,
    timed: `is paused${place} until ${until && instantName(until)}`,
    paused: `is waiting for a person${place}`,
    inconclusive: `has an inconclusive analysis${place}`,
    aborted: 'was aborted',
    suspended: 'is paused, so two versions may be running',
    degraded: 'is Degraded',
  };
  const status = `${subject} ${states[state]}${parenthetical(message)}.`;
  return hasCanaryDetails(canary)
    ? `${status} ${describeTraffic(canary)}`
    : status;
}

/** A header route or an experiment can carry other traffic, so this claims only the weights. */
function describeTraffic(canary: Canary) {
  const { weight, stableWeight, pods, version, stableVersion } = canary;
  const next = version ?? 'the changed configuration';
  const stable = stableVersion ?? 'the previous configuration';
  if (weight !== undefined) {
    return `Traffic weights: ${weight}% for ${next}, and ${
      stableWeight ?? 100 - weight
    }% for ${stable}.`;
  }
  return pods
    ? `Pods: ${pods.newest} with ${next}, and ${pods.older} with ${stable}.`
    : `Pods with ${next} are replacing those with ${stable}.`;
}
