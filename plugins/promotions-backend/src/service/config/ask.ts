import { ConfigReader } from '@backstage/config';
import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { DAY, MINUTE, SECOND } from './numbers';

const file = z
  .string()
  .startsWith('/', 'must be an absolute file path')
  .optional();

const secret = z
  .string()
  .regex(
    /^[\x21-\x7e]+$/,
    'must contain only letters, digits and symbols, without whitespace',
  );

export const ask = z
  .strictObject({
    url: z.url({ protocol: /^https?$/ }).refine(url => !/[?#@]/.test(url), {
      message:
        'must be a URL without a user name, password, query or fragment. Put the credentials in token or tokenFile',
    }),
    token: secret.optional(),
    tokenFile: file,
    caFile: file,
    namespaces: z
      .array(
        z
          .string()
          .regex(
            /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/,
            'must be the name of a Kubernetes namespace',
          ),
      )
      .max(100)
      .default([]),
    selector: z.string().min(1).max(1000).optional(),
    every: duration(10 * SECOND, DAY).default(MINUTE),
    timeout: duration(SECOND, 10 * MINUTE).default(MINUTE),
  })
  .refine(({ token, tokenFile }) => !(token && tokenFile), {
    path: ['tokenFile'],
    message: 'cannot be used together with token',
  });

/**
 * A duration in any format that the configuration supports: a string, or an
 * object such as `{ minutes: 5 }`.
 */
function duration(min: number, max: number) {
  return z
    .unknown()
    .transform((value, context) => {
      try {
        const config = new ConfigReader({ value: value as string });
        return readDuration(config, 'value');
      } catch {
        context.addIssue({
          code: 'custom',
          message: "must be a duration such as '30s' or { minutes: 5 }",
        });
        return z.NEVER;
      }
    })
    .refine(ms => ms >= min && ms <= max, {
      message: `must be between ${formatDuration(min)} and ${formatDuration(
        max,
      )}`,
    });
}
