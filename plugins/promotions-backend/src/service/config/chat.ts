import { toEntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { entities } from '../../engine/administration/schemas';
import { CHAT_FORMATS } from '../../integrations/notifications/chatFormats';
import { NOTIFICATION_KINDS } from '../../integrations/notifications/kinds';

const name = z.string().min(1).max(100);

const channel = z
  .strictObject({
    name,
    url: z
      .url({ protocol: /^https?$/ })
      .regex(
        /^\w+:\/\/[^/@]+(\/|$)/,
        'must not contain a user name or password',
      ),
    format: z.enum(CHAT_FORMATS).default('slack'),
    entities,
    environments: z.array(name).min(1).optional(),
    kinds: z
      .array(z.enum(NOTIFICATION_KINDS))
      .min(1)
      .default(['approval-wanted']),
  })
  .transform(read => ({ ...read, entities: toEntityFilter(read.entities) }));

export const chatChannels = z.array(channel);
