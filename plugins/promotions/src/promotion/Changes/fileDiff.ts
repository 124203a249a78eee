export interface DiffLine {
  /** `end` marks a missing newline at the end of the file. */
  kind: 'added' | 'removed' | 'same' | 'end';
  text: string;
}

interface DiffHunk {
  /** Number of the first line in the new file. */
  line: number;
  lines: DiffLine[];
}

export interface ParsedDiff {
  parts: DiffHunk[];
  added: number;
  removed: number;
  /** Undefined if the file is only modified. */
  file?: 'added' | 'deleted';
}

const KINDS: Record<string, DiffLine['kind']> = {
  '+': 'added',
  '-': 'removed',
  ' ': 'same',
  '\\': 'end',
};

/** Parses the git diff of one file. */
export function parseDiff(diff: string): ParsedDiff {
  const parts: DiffHunk[] = [];
  const head: string[] = [];
  for (const row of diff.replace(/\n$/, '').split('\n')) {
    const start = /^@@ -\S+ \+(\d+)/.exec(row);
    const part = parts[parts.length - 1];
    if (start) {
      parts.push({ line: Number(start[1]), lines: [] });
    } else if (part) {
      // Some editors strip the leading space of an empty line.
      part.lines.push({ kind: KINDS[row[0]] ?? 'same', text: row.slice(1) });
    } else {
      head.push(row);
    }
  }
  const count = (kind: DiffLine['kind']) =>
    parts.flatMap(({ lines }) => lines).filter(line => line.kind === kind)
      .length;
  return {
    parts,
    added: count('added'),
    removed: count('removed'),
    ...fileChange(head),
  };
}

function fileChange(head: string[]): Pick<ParsedDiff, 'file'> {
  if (head.some(row => row.startsWith('new file'))) {
    return { file: 'added' };
  }
  return head.some(row => row.startsWith('deleted file'))
    ? { file: 'deleted' }
    : {};
}
