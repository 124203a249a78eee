import {
  DocumentError,
  DocumentValidation,
} from '@promotions/backstage-plugin-promotions-common';
import {
  excerptOffset,
  withExcerpts,
} from '@promotions/backstage-plugin-promotions-common/internal';

export interface FileResult {
  file: string;
  valid: boolean;
  errors: DocumentError[];
  warnings: DocumentError[];
}

export function toFileResult(
  file: string,
  text: string,
  { errors, warnings }: DocumentValidation,
): FileResult {
  return {
    file,
    valid: errors.length === 0,
    errors: withExcerpts(errors, text),
    warnings: withExcerpts(warnings, text),
  };
}

/** Formats each problem like a compiler, so that editors and CI link it. */
export function formatProblems({ file, errors, warnings }: FileResult) {
  return [
    ...errors.map(problem => formatProblem(file, 'error', problem)),
    ...warnings.map(problem => formatProblem(file, 'warning', problem)),
  ];
}

function formatProblem(
  file: string,
  severity: string,
  { line, column, message, excerpt }: DocumentError,
): string {
  const place = line > 0 ? `${file}:${line}:${column}` : file;
  const heading = `${place}: ${severity}: ${message}`;
  if (!excerpt) {
    return heading;
  }
  const indent = excerpt
    .slice(0, Math.max(column - 1 - excerptOffset(column), 0))
    .replace(/[^\t]/gu, ' ');
  const gutter = ' '.repeat(String(line).length);
  return `${heading}\n  ${line} | ${excerpt}\n  ${gutter} | ${indent}^`;
}

export function formatSummary(
  results: FileResult[],
  hasFailed: boolean,
): string {
  const count = (items: unknown[], noun: string) =>
    `${items.length} ${noun}${items.length === 1 ? '' : 's'}`;
  const errors = results.flatMap(result => result.errors);
  const warnings = results.flatMap(result => result.warnings);
  return `${hasFailed ? 'Invalid' : 'Valid'}: ${count(
    errors,
    'error',
  )} and ${count(warnings, 'warning')} in ${count(results, 'file')}.`;
}
