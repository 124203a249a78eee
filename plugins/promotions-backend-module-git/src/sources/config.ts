import { defaultArtifactName } from '@promotions/backstage-plugin-promotions-common';
import {
  checkTagRule,
  readVersionRange,
  tagRuleFields,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DiscoveryInput,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { pathsField } from '../filters/paths';

export const gitConfig = z
  .strictObject({
    url: z
      .string()
      .describe('Repository URL: http or https, without credentials'),
    name: z
      .string()
      .min(1)
      .optional()
      .describe('Key in expressions. Default: the last segment of the URL'),
    branch: z
      .string()
      .optional()
      .describe(
        'Branch to watch. Default: the default branch of the repository',
      ),
    paths: pathsField,
    tags: z
      .strictObject({
        pattern: z
          .string()
          .regex(/^[^*?]*(?:[*?][^*?]*){0,3}$/, 'Use at most three wildcards.')
          .max(100)
          .default('*')
          .describe('Tag name pattern, with the wildcard *'),
        constraint: z
          .string()
          .refine(text => readVersionRange(text) !== null, {
            message: 'Must be a semantic version range, such as ^1.2.0.',
          })
          .default('*')
          .describe(
            'Version range. Pre-releases are included only if it names one, such as >=1.0.0-0',
          ),
        ignore: z
          .array(z.string().min(1).max(100))
          .max(20)
          .optional()
          .describe(
            'Exclude tags that match one of these patterns, with the wildcards * and ?',
          ),
        ...tagRuleFields,
        select: z
          .enum(['semver', 'numeric', 'lexical'])
          .optional()
          .describe(
            'How tags, or their extracted parts, compare. Default: semver',
          ),
      })
      .superRefine(checkTagRule)
      .refine(
        ({ select = 'semver', constraint }) =>
          select === 'semver' || constraint === '*',
        {
          message: '`constraint` requires `select: semver`.',
          path: ['constraint'],
        },
      )
      .optional()
      .describe('Watch version tags instead of a branch'),
    limit: z
      .number()
      .int()
      .min(1)
      .max(100)
      .default(20)
      .describe('Maximum number of new commits or tags per poll, newest first'),
  })
  .refine(value => !value.tags || !value.branch, {
    message: '`tags` cannot be combined with `branch`.',
    path: ['tags'],
  });

export type GitContext = SourceContext<z.infer<typeof gitConfig>> &
  DiscoveryInput;

export type TagFilter = NonNullable<GitContext['config']['tags']>;

/** Artifact fields shared by all commits of a repository. */
export function artifactBase({ url, name }: GitContext['config']) {
  return {
    kind: 'commit' as const,
    name: name ?? defaultArtifactName({ kind: 'commit', repository: url }),
    repository: url,
  };
}

/** Returns the known commits of the configured repository, oldest first. */
export function knownCommits({ known = [], config }: GitContext) {
  return known.flatMap(({ artifact, withdrawn }) =>
    artifact.kind === 'commit' && artifact.repository === config.url
      ? [{ artifact, withdrawn }]
      : [],
  );
}

/**
 * Parses a cursor. Returns undefined if it belongs to a different
 * configuration.
 */
export function readCursor<T extends { watched: string }>(
  schema: z.ZodType<T>,
  cursor: unknown,
  watched: string,
): T | undefined {
  const { data } = schema.safeParse(cursor);
  return data?.watched === watched ? data : undefined;
}

/** Returns the note for a poll that exceeded the limit. */
export function skippedNote(
  limit: number,
  count: number,
  noun: string,
): string {
  const counted = count === 1 ? noun : `${noun}s`;
  return `Skipped ${count} ${counted}: the limit is ${limit} per poll.`;
}
