import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';

/** File contents by path, relative to the output directory. */
export type OutputFiles = Map<string, string>;

/** One document of rendered manifests. Missing fields are empty. */
export interface Resource {
  text: string;
  group: string;
  version: string;
  kind: string;
  namespace: string;
  name: string;
}

const text = z.string().catch('');
const identity = z.object({
  apiVersion: text,
  kind: text,
  metadata: z
    .object({ name: text, namespace: text })
    .catch({ name: '', namespace: '' }),
});

// Leaves room for the name of the temporary file, within 255 bytes.
const MAX_NAME_LENGTH = 200;

/** Splits manifests into documents, without those that have only comments. */
export async function splitResources(manifests: string): Promise<Resource[]> {
  const resources: Resource[] = [];
  for (const document of manifests.split(/^---[ \t]*(?:#.*)?\r?\n/m)) {
    if (/^[ \t]*[^#\s]/m.test(document)) {
      const { apiVersion, kind, metadata } = identityOf(document);
      const [version, group = ''] = apiVersion.split('/').reverse();
      const content = document.replace(/^\n+/, '');
      resources.push({
        text: content.endsWith('\n') ? content : `${content}\n`,
        group,
        version,
        kind,
        ...metadata,
      });
      await setImmediate();
    }
  }
  return resources;
}

/**
 * Uses js-yaml, because one custom resource definition can have megabytes, and the
 * `yaml` library would block the event loop several times as long.
 */
function identityOf(document: string): z.output<typeof identity> {
  try {
    return identity.parse(
      load(document, { schema: FAILSAFE_SCHEMA, json: true }),
    );
  } catch {
    // Tolerate a document that cannot be parsed, because only its file name depends on the result.
    return identity.parse({});
  }
}

/**
 * Returns one file per resource. Resources with the same file name share it.
 *
 * @param nameParts - returns the parts of a name; empty ones are omitted
 */
export function filePerResource(
  resources: Resource[],
  separator: string,
  nameParts: (resource: Resource) => string[],
): OutputFiles {
  const files: OutputFiles = new Map();
  for (const resource of resources) {
    const name = nameParts(resource)
      .filter(Boolean)
      .join(separator)
      .toLowerCase()
      .replace(/^\.|[^\w.:@-]/g, '_')
      .slice(0, MAX_NAME_LENGTH);
    const file = `${name || 'resource'}.yaml`;
    const earlier = files.has(file) ? `${files.get(file)}---\n` : '';
    files.set(file, earlier + resource.text);
  }
  return files;
}

/**
 * Returns one file per template, like `helm template --output-dir`. Helm prints
 * the files in `crds/` verbatim, so a `# Source:` comment that names a path
 * outside the chart is part of the previous file.
 */
export function filePerTemplate(manifests: string): OutputFiles {
  const files: OutputFiles = new Map();
  let file: string | undefined;
  for (const part of manifests.split(/^(?=---\n# Source: )/m)) {
    const [, source, chart] =
      /^---\n# Source: (([^/\n]*\/).*)/.exec(part) ?? [];
    if (source !== undefined && (file?.startsWith(chart) ?? true)) {
      file = source;
    }
    if (file !== undefined) {
      files.set(file, (files.get(file) ?? '') + part);
    } else if (part.trim() !== '') {
      throw new TerminalError(
        'Helm did not name the templates of its output. Use `outLayout: flat`.',
      );
    }
  }
  return files;
}
