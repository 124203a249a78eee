import { PendingEvent } from './event';

/**
 * A deployment event as received, which may lack a revision.
 *
 * @public
 */
export type IncomingDeployment = Omit<
  PendingEvent,
  'sender' | 'receivedAt' | 'revision'
> & {
  entityRef?: string;
  pipeline?: string;
  revision?: string;
};
