import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';

/** Metadata from a build's labels and annotations. */
export interface Provenance {
  version?: string;
  createdAt?: string;
  source?: string;
  commit?: string;
}

export const annotations = z.record(z.string(), z.string().catch('')).catch({});

/**
 * @param metadata - annotations and labels
 * @param created - the creation time that the builder recorded
 */
export function provenanceOf(
  metadata: Record<string, string>,
  created?: string,
): Provenance {
  const value = (name: string, old: string) =>
    metadata[`org.opencontainers.image.${name}`] ||
    metadata[`org.label-schema.${old}`] ||
    '';
  const version = value('version', 'version');
  return {
    version: /^[!-~]{1,128}$/.test(version) ? version : undefined,
    // Use the later time: a label may come from the base image, and the content
    // from a cache.
    createdAt: [value('created', 'build-date'), created]
      .flatMap(instant)
      .sort()
      .at(-1),
    source: repositoryOf(value('source', 'vcs-url')),
    commit: commitOf(value('revision', 'vcs-ref').slice(0, 512)),
  };
}

/**
 * Ignores the placeholder years of reproducible builds: 0001, 1970 and 1980.
 */
function instant(text = ''): string[] {
  const ms = /^2\d{3}-/.test(text) ? Date.parse(text) : NaN;
  return Number.isNaN(ms)
    ? []
    : [new Date(Math.min(ms, Date.now())).toISOString()];
}

/**
 * Converts a source label to a clone URL, without any token that CI left in it.
 */
function repositoryOf(source: string): string | undefined {
  const text = source
    .replace(/^git\+/, '')
    .replace(/^(?:ssh|git):\/\/([^/:]+)(?::\d+)?/, 'https://$1')
    .replace(/^git@([^/:]+):/, 'https://$1/');
  if (text.length > 512 || !/^https?:\/\//.test(text) || !URL.canParse(text)) {
    return undefined;
  }
  const { origin, pathname } = new URL(text);
  return (
    origin +
    pathname
      .replace(/^(\/[^/]+\/.+?)\/(?:-|tree|blob)\/.*/, '$1')
      .replace(/\/$/, '')
  );
}
