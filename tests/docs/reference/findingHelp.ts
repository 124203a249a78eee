import path from 'node:path';
import { readPage, ROOT } from '../lib/pages';

const PAGE = 'reference/release-problems.md';

/** The copy of the manual's findings that the frontend plugin ships. */
export const HELP_FILE = path.join(
  ROOT,
  'plugins/promotions/src/pipeline/StagePanel/manual.json',
);

/** Extracts the sections of the manual that end with a `Kinds:` line, as plain text with code spans. */
export function extractFindingHelp() {
  const sections = readPage(`docs/${PAGE}`).text.split(/^#+ /m);
  return sections.flatMap(section => {
    const [title, ...paragraphs] = section.trim().split('\n\n');
    const [, kinds] = /^Kinds: ([^.]+)/.exec(paragraphs.pop() ?? '') ?? [];
    return kinds
      ? {
          title,
          kinds: kinds.match(/\w+/g) ?? [],
          paragraphs: paragraphs.map(withoutMarkup),
        }
      : [];
  });
}

function withoutMarkup(markdown: string): string {
  return markdown
    .replaceAll('\n', ' ')
    .replace(/\[(.*?)\]\(.*?\)/g, '$1')
    .replace(/\b_(.+?)_\b/g, '“$1”');
}
