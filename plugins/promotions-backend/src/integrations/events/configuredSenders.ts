import { EntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';
import { EventSenders, ConfiguredSender } from './Sender';

export interface SenderConfig extends Pick<
  ConfiguredSender,
  'name' | 'secrets' | 'auth' | 'format' | 'mappings' | 'ask'
> {
  entities: EntityFilter;
}

export function configuredSenders(
  senders: SenderConfig[],
): EventSenders & ReadonlyMap<string, ConfiguredSender> {
  return new Map(
    senders.map(({ entities, ...sender }): [string, ConfiguredSender] => [
      sender.name,
      { ...sender, mayReportFor: entities },
    ]),
  );
}
