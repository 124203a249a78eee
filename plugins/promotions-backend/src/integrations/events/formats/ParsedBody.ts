import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenRevisions } from '../../../database/Store';

/**
 * A parsed body: an unvalidated deployment event, or the reason to ignore it.
 */
export type ParsedBody = ReadEvent<unknown> | { ignored: string };

export interface ReadEvent<TEvent> {
  event: TEvent;
  /** Set if the revision to report depends on the stage's promotions. */
  candidates?: SeenRevisions;
  /** Set if the candidates almost always confirm the event's revision. */
  isLikely?: boolean;
  /** See `PendingEvent`. No sender can set them in the event itself. */
  details?: Pick<PendingEvent, 'applied' | 'diagnosis' | 'isManifestCommit'>;
}
