import {
  kindOf,
  readTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { Document } from 'yaml';
import { z } from 'zod';
import { parseYaml, validated } from '../programs/parseYaml';

export const chartName = z.string().regex(/^\w[\w.-]{0,249}$/, {
  error: 'Invalid chart name. Use letters, digits, dashes and dots.',
});

export const chartVersion = z
  .union([z.string(), z.number()])
  .transform(String)
  .nullish()
  .transform(version => version ?? '');

// The keys are in the order in which Helm computes the digest of a lock file.
const dependency = z.object({
  name: chartName,
  version: chartVersion,
  repository: z
    .string()
    .nullish()
    .transform(repository => repository ?? ''),
  condition: z.string().nullish(),
  tags: z.array(z.string()).nullish(),
  enabled: z.boolean().nullish(),
  'import-values': z
    .array(
      z.union([
        z.string(),
        z.object({ child: z.string(), parent: z.string() }),
      ]),
    )
    .nullish(),
  alias: z.string().nullish(),
});

export type Dependency = z.output<typeof dependency>;

const chartFile = z.object({
  version: chartVersion,
  digest: z.string().optional(),
  dependencies: z
    .array(dependency)
    .max(100)
    .nullish()
    .transform(dependencies => dependencies ?? []),
});

/** A `Chart.yaml` or lock file. */
export interface ChartFile extends z.output<typeof chartFile> {
  path: string;
  text: string;
  document?: Document;
}

export function parseChartFile(text: string, path: string): ChartFile {
  const [{ document, value } = { document: undefined, value: {} }] = parseYaml(
    text,
    path,
  );
  return { path, text, document, ...validated(chartFile, value, path) };
}

/**
 * Reads the declared and locked dependencies of a chart. Charts of API version 1
 * declare them in `requirements.yaml`.
 *
 * @param path - the chart directory, relative to the working directory
 */
export async function readDependencies(workDir: string, path: string) {
  const exists = async (file: string) =>
    (await kindOf(await followLinks(workDir, file))) !== 'nothing';
  const read = async (file: string) =>
    parseChartFile((await readTextFile(workDir, file)).text, file);
  const isLegacy = await exists(`${path}/requirements.yaml`);
  const base = posix.join(path, isLegacy ? 'requirements' : 'Chart');
  const lockPath = `${base}.lock`;
  return {
    declared: await read(`${base}.yaml`),
    lock: (await exists(lockPath)) ? await read(lockPath) : undefined,
    lockPath,
  };
}

/** The digest with which Helm checks that a lock file is up to date. */
export function lockDigest(declared: Dependency[], locked: Dependency[]) {
  const withoutEmpty = (item: Dependency) =>
    Object.fromEntries(
      Object.entries(item).filter(
        ([key, value]) =>
          key === 'repository' ||
          (Array.isArray(value) ? value.length > 0 : value),
      ),
    );
  // Go escapes these characters in JSON.
  const json = JSON.stringify(
    [declared, locked].map(list => list.map(withoutEmpty)),
  ).replace(
    /[<>&]/g,
    character => `\\u00${character.charCodeAt(0).toString(16)}`,
  );
  return `sha256:${hash('sha256', json)}`;
}
