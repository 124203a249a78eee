import { GENERATED_REF } from '@promotions/backstage-plugin-promotions-common/internal';
import { fileOf, isTemplateRef } from './locations';

/** A pipeline in a document that was just read. */
export interface Declared {
  ref: string;
  name: string;
}

/** A stored pipeline that a document may continue. */
export interface Stored extends Declared {
  id: string;
  archivedAt?: number;
  /**
   * False for a placeholder that only reports the errors of a file that was
   * never valid.
   */
  hasDocument: boolean;
}

type Rule = (declared: Declared, stored: Stored) => boolean;

const sameName: Rule = (a, b) => a.name === b.name;
const sameFile: Rule = (a, b) => fileOf(a.ref) === fileOf(b.ref);
const sameBoth: Rule = (a, b) => sameName(a, b) && sameFile(a, b);

/**
 * Pairs the pipelines that an entity declares with those that it had. Active
 * ones come first, so that a document cannot swap its history for an older one.
 *
 * @returns the stored pipeline of each declared one, in the same order
 */
export function matchPipelines<S extends Stored>(
  declared: Declared[],
  stored: S[],
): Array<S | undefined> {
  const matches: Array<S | undefined> = declared.map(() => undefined);
  const used = new Set<S>();
  const pair = (candidates: S[], rule: Rule) =>
    declared.forEach((item, index) => {
      matches[index] ??= candidates.find(s => !used.has(s) && rule(item, s));
      if (matches[index]) {
        used.add(matches[index]);
      }
    });
  const real = stored.filter(({ hasDocument }) => hasDocument);
  const active = real.filter(({ archivedAt }) => archivedAt === undefined);
  const archived = real
    .filter(({ archivedAt }) => archivedAt !== undefined)
    .sort((a, b) => b.archivedAt! - a.archivedAt!);
  const latest =
    active.length > 0
      ? active
      : archived.filter(s => s.archivedAt === archived[0].archivedAt);
  const isOnly: Rule = (_, { ref }) =>
    latest.length === 1 &&
    (declared.length === 1 || isTemplateRef(ref) || ref === GENERATED_REF);
  const isRenamed: Rule = (item, candidate) =>
    sameFile(item, candidate) &&
    latest.filter(s => !used.has(s) && sameFile(item, s)).length === 1;

  for (const rule of [sameBoth, sameName, isRenamed, isOnly]) {
    pair(latest, rule);
  }
  pair(archived, sameName);
  pair(
    stored.filter(({ hasDocument }) => !hasDocument),
    sameFile,
  );
  return matches;
}

/**
 * Assigns distinct references to the pipelines of one file. One uses the file's
 * reference, and the others append `#<name>`.
 *
 * @param before - the previous reference of each pipeline, if any
 */
export function pipelineRefs(
  file: string,
  pipelines: Array<{ name: string; before?: string }>,
): string[] {
  const named = pipelines.map(({ name }) => `${file}#${name}`);
  const sameFileIndex = pipelines.findIndex(({ before }) => before === file);
  const plain =
    sameFileIndex >= 0
      ? sameFileIndex
      : pipelines.findIndex(({ before }, index) => before !== named[index]);
  return named.map((ref, index) => (index === plain ? file : ref));
}
