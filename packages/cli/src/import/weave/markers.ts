import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { keyPath } from '../../generate/keyPath';
import { Resource } from '../Format';

const MARKER = /"\$promotion"\s*:\s*"([^"]+)"/;

/** A field with a comment such as `# {"$promotion": "apps:shop:prod"}`. */
export interface Marker {
  /** `<namespace>:<pipeline>:<environment>` */
  id: string;
  file: string;
  /** The key path, as `yaml-update` takes it. */
  key: string;
  /** Selects the resource, if its file has several. */
  document?: Record<string, string>;
}

export function findMarkers(resources: Resource[]): Marker[] {
  const counts = new Map<string, number>();
  for (const { node } of resources) {
    counts.set(node.file, (counts.get(node.file) ?? 0) + 1);
  }
  return resources.flatMap(({ node, kind, name, namespace }) => {
    const document = counts.get(node.file) !== 1 && {
      document: {
        kind,
        'metadata.name': name,
        ...(namespace && { 'metadata.namespace': namespace }),
      },
    };
    return node.comments().flatMap(({ keys, text }) => {
      const id = MARKER.exec(text)?.[1];
      return id
        ? { id, file: node.file, key: keyPath(keys, node.peek()), ...document }
        : [];
    });
  });
}

/** Returns the path of a file in its git repository, if it is in one. */
export function pathInRepository(file: string): string | undefined {
  const absolute = resolve(file);
  for (let folder = dirname(absolute); ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) {
      return relative(folder, absolute).replaceAll(sep, '/');
    }
    if (folder === dirname(folder)) {
      return undefined;
    }
  }
}
