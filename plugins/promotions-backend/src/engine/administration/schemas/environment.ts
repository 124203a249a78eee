import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { Environment } from '@promotions/backstage-plugin-promotions-common';
import {
  NAME_HELP,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { ownedCluster } from '../../../outbound/clusters';
import { host } from './host';
import { errorsOf, Parsed } from './parse';

export type EnvironmentFields = Pick<
  Environment,
  'name' | 'title' | 'description' | 'color' | 'entityRef' | 'owners' | 'owns'
>;

const MAX_ITEMS = 200;
const patterns = z.array(z.string().min(1).max(500)).min(1).max(MAX_ITEMS);
const names = z.array(z.string().min(1).max(255)).max(MAX_ITEMS).default([]);

const entityRef = (kinds: string, help: string) =>
  z
    .string()
    .regex(
      new RegExp(`^(${kinds}):([^:/\\s]+/)?[^:/\\s]+$`, 'i'),
      `must be ${help}`,
    );

/** The reference of a group or user, normalized as in ownership claims. */
export const groupOrUser = entityRef(
  'group|user',
  'a group or user such as `group:release`',
).transform(ref => stringifyEntityRef(parseEntityRef(ref)));

const environmentSchema = z.strictObject({
  name: z.string().regex(NAME_PATTERN, NAME_HELP),
  title: z.string().trim().min(1).max(100).optional(),
  description: z.string().max(1000).optional(),
  color: z
    .string()
    .regex(/^#[0-9a-f]{6}$/i, 'must be a color such as `#c62828`')
    .optional(),
  entityRef: entityRef(
    '[a-z]+',
    'an entity reference such as `resource:default/production`',
  ).optional(),
  owners: z.array(groupOrUser).max(MAX_ITEMS).default([]),
  owns: z
    .strictObject({
      repositories: z
        .array(
          z.strictObject({
            url: z.url({ protocol: /^https?$/ }),
            branches: patterns.optional(),
            paths: patterns.optional(),
          }),
        )
        .max(MAX_ITEMS)
        .default([]),
      hosts: z
        .array(
          z.strictObject({
            host,
            paths: patterns.optional(),
          }),
        )
        .max(MAX_ITEMS)
        .default([]),
      clusters: z.array(ownedCluster).max(MAX_ITEMS).optional(),
      secrets: names,
      topics: names,
      targets: names,
      senders: names,
    })
    .prefault({}),
});

/** @param path - prefix for the paths of errors */
export function parseEnvironment(
  value: unknown,
  path = '',
): Parsed<EnvironmentFields> {
  const { success, data, error } = environmentSchema.safeParse(value);
  return success ? { value: data } : { problems: errorsOf(path, error) };
}
