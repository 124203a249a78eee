import { diffArrays } from 'diff';
import { posix } from 'node:path';
import { AppFileEdit } from './App';
import type { Insertion } from './Source';

/** Lists each file with its added and removed lines. */
export function describeChanges(changes: AppFileEdit[]): string[] {
  const edited = changes.filter(({ file }) => !file.endsWith('.tgz'));
  const copied = changes.filter(it => it.after && !edited.includes(it));
  const linesOf = (content?: Buffer) =>
    content?.toString().trimEnd().split(/\r?\n/) ?? [];
  return [
    ...(copied.length > 0
      ? [`${posix.dirname(copied[0].file)}: ${copied.length} packed files`, '']
      : []),
    ...edited.flatMap(({ file, before, after }) => [
      before ? file : `${file} (new)`,
      ...diff(linesOf(before), linesOf(after)),
      '',
    ]),
  ];
}

function diff(before: string[], after: string[]): string[] {
  return diffArrays(before, after)
    .filter(it => it.added || it.removed)
    .flatMap(it => it.value.map(line => `  ${it.added ? '+' : '-'} ${line}`));
}

/** Lists the insertions from the end of each file, so that the line numbers stay valid. */
export function describeInsertions(insertions: Insertion[]): string {
  return insertions
    .toSorted(
      (a, b) => a.source.file.localeCompare(b.source.file) || b.at - a.at,
    )
    .map(({ source, at, text }) => {
      const line = source.text.slice(0, at).split('\n').length;
      const position = text.startsWith('\n') ? 'after line' : 'in line';
      return `In ${source.file}, ${position} ${line}:\n${indented(
        text.replace(/^\n/, ''),
      )}`;
    })
    .join('\n');
}

export function indented(lines: string, spaces = 2): string {
  return lines.trimEnd().replace(/^(?=.)/gm, ' '.repeat(spaces));
}
