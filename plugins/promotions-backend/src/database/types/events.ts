import {
  Pipeline,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';

/** What an event may be about, and who may speak of it. */
export interface DeclaredPipeline {
  id: string;
  /** Another one with every other document in force, and every other entity. */
  declared: number;
  /** Absent when no document was good yet. */
  pipeline?: Pipeline;
  entity: Record<string, unknown>;
}

/** What a target has reported last, as far as it tells whether something is news. */
export type Reported = Pick<
  TargetState,
  'revision' | 'phase' | 'at' | 'receivedAt' | 'reports'
> & { sender?: string };

/** Whether the controller of a sender can be asked. */
export interface AskedSender {
  sender: string;
  /** Why not; absent where it can. */
  error?: string;
  /** Since when it can, or cannot. */
  since: string;
}
