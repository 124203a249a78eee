import { ConfiguredSender } from '@promotions/backstage-plugin-promotions-backend/internal';

/** Maps the name of a sender to its secrets, or to any of its settings. */
export type SenderOptions = Record<
  string,
  string[] | Partial<ConfiguredSender>
>;

/** Senders that use HMAC and the plugin's own event format by default. */
export function createSenders(
  senders: SenderOptions,
  isGranted: (name: string) => boolean,
): Map<string, ConfiguredSender> {
  return new Map(
    Object.entries(senders).map(([name, settings]) => [
      name,
      {
        name,
        secrets: [],
        auth: 'hmac',
        format: 'promotions',
        mappings: [],
        mayReportFor: () => isGranted(name),
        ...(Array.isArray(settings) ? { secrets: settings } : settings),
      },
    ]),
  );
}
