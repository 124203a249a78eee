import { readVersionRange } from '@promotions/backstage-plugin-promotions-common/engine';
import { z } from 'zod';
import { readAddress } from '../registry/address';
import { TAG } from '../registry/tags';

const patterns = z
  .array(
    z
      .string()
      .regex(
        /^[\w.+*?-]{1,128}$/,
        'Write a tag with the wildcards * and ?, such as main-*. Regular expressions are not understood.',
      ),
  )
  .max(20)
  .default([]);

const shared = {
  name: z
    .string()
    .regex(
      /^\w[\w.-]{0,99}$/,
      'Use up to 100 letters, digits, dots, dashes and underscores.',
    )
    .optional()
    .describe('Key in expressions. Default: the name of the image or chart'),
  constraint: z
    .string()
    .max(200)
    .refine(
      text => readVersionRange(text) !== null,
      'Write a range of semantic versions, such as ^1.2.0.',
    )
    .optional()
    .describe(
      'Range of versions. Pre-releases are included only if it names one, such as >=1.0.0-0',
    ),
  allow: patterns.describe('Only tags that match one of these patterns count'),
  ignore: patterns.describe(
    'Tags that match one of these patterns never count',
  ),
  source: z
    .union([z.literal(false), z.string().max(512)])
    .optional()
    .describe(
      'Git repository of the commits, in place of the one that builds name; false: leave commits out',
    ),
  limit: z
    .number()
    .int()
    .min(1)
    .max(100)
    .default(20)
    .describe('Maximum number of new versions at once, newest first'),
};

export const imageConfig = z
  .strictObject({
    repository: z
      .string()
      .max(512)
      .refine(
        readAddress,
        'Write the name of an image in lower case, without tag, digest or credentials, such as ghcr.io/acme/shop.',
      )
      .describe('Name of the image; with http:// for a registry without TLS'),
    select: z
      .enum(['semver', 'newest-build', 'digest', 'lexical'])
      .default('semver')
      .describe('How the newest image is found'),
    tag: z
      .string()
      .regex(TAG, 'Write one tag, such as latest.')
      .optional()
      .describe('The tag that `select: digest` follows'),
    platforms: z
      .array(
        z
          .string()
          .regex(
            /^[a-z0-9]+(\/[a-z0-9.]+){1,2}$/,
            'Write a platform such as linux/amd64 or linux/arm/v7.',
          ),
      )
      .max(20)
      .default([])
      .describe('An image counts once it has all of these'),
    ...shared,
  })
  .refine(({ select, tag }) => (select === 'digest') === (tag !== undefined), {
    message: 'To follow one tag, write both `select: digest` and `tag`.',
    path: ['tag'],
  })
  .refine(({ select, constraint }) => select === 'semver' || !constraint, {
    message: 'Only `select: semver` has a constraint. Remove one of them.',
    path: ['constraint'],
  })
  .refine(
    ({ tag, allow, ignore }) => !tag || allow.length + ignore.length === 0,
    {
      message: 'One tag is followed. Remove `allow` and `ignore`.',
      path: ['tag'],
    },
  );

export const chartConfig = z
  .strictObject({
    repository: z
      .string()
      .max(512)
      .describe(
        'oci://host/path/chart, or the address of a classic chart repository',
      ),
    chart: shared.name.describe(
      'Name of the chart in a classic chart repository',
    ),
    ...shared,
  })
  .refine(
    ({ repository, chart }) =>
      chart
        ? /^https?:\/\//.test(repository)
        : /^(oci|http):\/\//.test(repository) && readAddress(repository),
    {
      message:
        'Write oci://host/path/chart without `chart`, or the https:// address of a classic chart repository with `chart`.',
      path: ['repository'],
    },
  );

/** Which builds of a repository count. */
export type Selection = z.infer<typeof imageConfig> & {
  kind: 'image' | 'chart';
};
