import {
  createRevisionMatcher,
  DesiredStateObserver,
  EventReceiver,
  EventReceiverOptions,
  HistorySearch,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { outboundTo } from './outbound';

/** The receiver of deployment events, as in a backend without the git module. */
export function createTestReceiver(
  options: Omit<EventReceiverOptions, 'matcher' | 'histories' | 'reader'>,
): EventReceiver {
  const { access, logger } = options;
  const git = {
    histories: () => [],
    outboundFor: () => outboundTo(),
    timeoutMs: 10_000,
  };
  const observer = new DesiredStateObserver({ ...git, access });
  return new EventReceiver({
    ...options,
    matcher: createRevisionMatcher(access),
    reader: observer.reader,
    histories: new HistorySearch({
      ...git,
      store: access.store,
      readCommits: (...args) => observer.readCommits(...args),
      onResult: () => {},
      logger,
    }),
  });
}
