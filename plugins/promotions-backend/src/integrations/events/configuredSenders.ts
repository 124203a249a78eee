import { EntityFilter } from '@promotions/backstage-plugin-promotions-common/engine';
import { EventSenders, KnownSender } from './Sender';

export interface SenderConfig
  extends Pick<
    KnownSender,
    'name' | 'secrets' | 'auth' | 'format' | 'mappings' | 'ask'
  > {
  entities: EntityFilter;
}

export function configuredSenders(
  senders: SenderConfig[],
): EventSenders & ReadonlyMap<string, KnownSender> {
  return new Map(
    senders.map(({ entities, ...sender }): [string, KnownSender] => [
      sender.name,
      { ...sender, maySpeakFor: entities },
    ]),
  );
}
