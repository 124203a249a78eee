import {
  checkTagRule,
  readVersionRange,
  tagRuleFields,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  readAddress,
  TAG,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const patterns = z
  .array(
    z
      .string()
      .regex(
        /^[\w.+*?-]{1,128}$/,
        'Must be a tag pattern with the wildcards * and ?, such as main-*. Regular expressions are not supported.',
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
      'Must be a semantic version range, such as ^1.2.0.',
    )
    .optional()
    .describe(
      'Version range. Pre-releases are included only if it names one, such as >=1.0.0-0',
    ),
  allow: patterns.describe(
    'Include only tags that match one of these patterns',
  ),
  ignore: patterns.describe('Exclude tags that match one of these patterns'),
  source: z
    .union([z.literal(false), z.string().max(512)])
    .optional()
    .describe(
      "Git repository of the commits, overriding the one in the build's metadata; false omits commits",
    ),
  limit: z
    .number()
    .int()
    .min(1)
    .max(100)
    .default(20)
    .describe('Maximum number of new versions per poll, newest first'),
};

export const imageConfig = z
  .strictObject({
    repository: z
      .string()
      .max(512)
      .refine(
        readAddress,
        'Must be a lowercase image name without tag, digest or credentials, such as ghcr.io/acme/shop.',
      )
      .describe(
        'Image name; prefix it with http:// for a registry without TLS',
      ),
    select: z
      .enum(['semver', 'newest-build', 'digest', 'lexical', 'numeric'])
      .default('semver')
      .describe('Strategy for selecting the newest image'),
    tag: z
      .string()
      .regex(TAG, 'Must be a single tag, such as latest.')
      .optional()
      .describe('The tag that `select: digest` follows'),
    platforms: z
      .array(
        z
          .string()
          .regex(
            /^[a-z0-9]+(\/[a-z0-9.]+){1,2}$/,
            'Must be a platform such as linux/amd64 or linux/arm/v7.',
          ),
      )
      .max(20)
      .default([])
      .describe('Platforms that an image must have'),
    ...tagRuleFields,
    ...shared,
  })
  .superRefine(checkTagRule)
  .refine(({ select, extract }) => select !== 'newest-build' || !extract, {
    message: '`extract` requires `select: semver`, `numeric` or `lexical`.',
    path: ['extract'],
  })
  .refine(({ select, tag }) => (select === 'digest') === (tag !== undefined), {
    message: '`select: digest` and `tag` must be set together.',
    path: ['tag'],
  })
  .refine(({ select, constraint }) => select === 'semver' || !constraint, {
    message: '`constraint` requires `select: semver`.',
    path: ['constraint'],
  })
  .refine(
    ({ tag, allow, ignore, regex }) =>
      !tag || (allow.length + ignore.length === 0 && !regex),
    {
      message: '`tag` cannot be combined with `allow`, `ignore` or `regex`.',
      path: ['tag'],
    },
  );

export const chartConfig = z
  .strictObject({
    repository: z
      .string()
      .max(512)
      .describe(
        'oci://host/path/chart, or the URL of a classic chart repository',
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
        'Must be oci://host/path/chart without `chart`, or the https:// URL of a classic chart repository with `chart`.',
      path: ['repository'],
    },
  );

/** The criteria for selecting builds from a repository. */
export type Selection = z.infer<typeof imageConfig> & {
  kind: 'image' | 'chart';
};

export function isByTime({ select }: Selection): boolean {
  return select === 'newest-build';
}
