import fs from 'node:fs';
import path from 'node:path';
import { Page, ROOT } from './pages';

const LINK = /!?\[(?:[^\]\\]|\\.)*\]\(([^)\s]+)\)/g;

/** Returns the targets of a page's links and images, except external URLs. */
export function linksOf({ text }: Page): string[] {
  const prose = text.replace(/^( *)```[\s\S]*?^\1```/gm, '');
  return Array.from(prose.matchAll(LINK), match => match[1]).filter(
    target => !/^https?:/.test(target),
  );
}

export function brokenLinks(page: Page): string[] {
  return linksOf(page).filter(target => !targetExists(page.name, target));
}

function targetExists(page: string, target: string): boolean {
  const [file, anchor] = target.split('#');
  const full = path.join(
    ROOT,
    file === '' ? page : path.join(path.dirname(page), file),
  );
  return (
    fs.existsSync(full) &&
    (anchor === undefined ||
      anchorsOf(fs.readFileSync(full, 'utf8')).includes(anchor))
  );
}

function anchorsOf(text: string): string[] {
  return Array.from(text.matchAll(/^#+ (.*)$/gm), ([, it]) => anchorOf(it));
}

/** Derives the anchor of a heading, as GitHub does. */
function anchorOf(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-');
}
