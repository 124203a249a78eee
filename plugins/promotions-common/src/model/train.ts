import { z } from 'zod';
import { Fields, text } from './fields';

export const MAX_TRAIN_MEMBERS = 200;

/** A stage's place in an open train. The train itself stores the order. */
export interface TrainMembership {
  stage: string;
  trainId: string;
  title: string;
  /** IDs of the freight that the train promotes to the stage. */
  freight: string[];
  /** Whether its wave is open, so that its promotion may start. */
  hasTurn: boolean;
  /** Set in a train that rolls another one back. */
  isUndo?: boolean;
  /** The earlier members that the stage's `dependency` requirements refer to. */
  expects?: Array<{ pipelineId: string; stage: string; versions: string[] }>;
}

/** @public */
export const trainNameFields = { id: text, title: text };

/** @public */
export type TrainName = Fields<typeof trainNameFields>;

/** @public */
export const trainStateSchema = z
  .enum([
    'waiting',
    'running',
    'stopped',
    'released',
    'withdrawn',
    'rolledBack',
  ])
  .describe('The first three are open. A stopped train needs a user.');

/** @public */
export type TrainState = z.infer<typeof trainStateSchema>;

/** @public */
export const trainMemberStateSchema = z
  .enum([
    'waiting',
    'needsApproval',
    'ready',
    'running',
    'released',
    'unconfirmed',
    'failed',
    'rolledBack',
    'withdrawn',
    'leftOut',
  ])
  .describe(
    '`ready`: it waits only for its turn. `unconfirmed`: its release has succeeded, but later waves wait for evidence or health. `failed`: it has failed, or can no longer start.',
  );

/** @public */
export type TrainMemberState = z.infer<typeof trainMemberStateSchema>;

export function isTrainOpen({ state }: { state: TrainState }): boolean {
  return state === 'waiting' || state === 'running' || state === 'stopped';
}
