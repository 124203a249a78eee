import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { linksOf } from './lib/links';
import { Page, readPage, readPages, ROOT } from './lib/pages';

const INDEX = 'docs/README.md';

/** Files that may name Markdown files outside this repository. */
const EXEMPT = /^\.yarn\//;

type Nav = string | Nav[] | { [title: string]: Nav };

const pages = readPages().filter(({ name }) => name.startsWith('docs/'));
const pageNames = pages.map(({ name }) => name).sort();

describe('the manual', () => {
  it('makes every page reachable from the index', () => {
    const reached = new Set([INDEX]);
    for (const name of reached) {
      linkedFiles(readPage(name))
        .filter(file => pageNames.includes(file))
        .forEach(file => reached.add(file));
    }

    expect([...reached].sort()).toEqual(pageNames);
  });

  it('lists every page once in the navigation of mkdocs.yml', () => {
    const { nav }: { nav: Nav } = parse(read('mkdocs.yml'));
    const listed = navEntries(nav).map(entry => `docs/${entry}`);

    expect(listed.sort()).toEqual(pageNames);
  });

  it('has no page name twice, except for the indexes', () => {
    const names = pageNames
      .map(name => path.basename(name))
      .filter(name => name !== 'README.md');

    expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  });

  it('shows every picture in docs/images, and no other', () => {
    const shown = readPages()
      .flatMap(linkedFiles)
      .filter(file => file.endsWith('.png'));
    const stored = fs
      .readdirSync(path.join(ROOT, 'docs/images'))
      .map(file => `docs/images/${file}`);

    expect([...new Set(shown)].sort()).toEqual(stored.sort());
  });

  // TechDocs publishes only docs/, so name other files in code spans instead.
  it('has no relative link that leaves docs/', () => {
    const leaving = pages.flatMap(page =>
      linkedFiles(page)
        .filter(file => !file.startsWith('docs/'))
        .map(file => `${page.name}: ${file}`),
    );

    expect(leaving).toEqual([]);
  });
});

describe('the README', () => {
  // docs.test.ts validates the document, as it does every YAML block.
  it("shows the recipe's pipeline", () => {
    const [shown, recipe] = ['README.md', 'docs/guides/gitops-recipe.md'].map(
      name =>
        readPage(name).blocks.find(({ language }) => language === 'yaml')?.text,
    );

    expect(shown).toContain('kind: Pipeline');
    expect(shown).toBe(recipe);
  });
});

describe('the changelog', () => {
  it('has a section for the version of the packages', () => {
    const { version } = JSON.parse(read('package.json'));
    const [release] = version.split('-');

    expect(read('CHANGELOG.md')).toContain(`\n## ${release}\n`);
  });
});

describe('the repository', () => {
  it('names no Markdown file that it does not contain', () => {
    const files = execFileSync('git', ['ls-files', '-z'], { cwd: ROOT })
      .toString()
      .split('\0')
      .filter(file => file && fs.existsSync(path.join(ROOT, file)));
    const markdown = files.filter(file => file.endsWith('.md'));
    const exists = (name: string) =>
      markdown.some(file => `/${file}`.endsWith(`/${name}`));

    const missing = files
      .filter(file => !EXEMPT.test(file))
      .flatMap(file =>
        markdownNames(read(file))
          .filter(name => !exists(name))
          .map(name => `${file}: ${name}`),
      );

    expect([...new Set(missing)]).toEqual([]);
  });
});

describe('the steps to add a fact to a stage', () => {
  it('name only paths that exist', () => {
    const steps = read('docs/contributing/add-a-fact.md');
    // A group of steps can name the directory that its paths are relative to.
    const paths = steps.split(/^\*\*/m).flatMap(group => {
      const [heading = '', base = ''] = /^.*\*\*, in `(.+)`:/.exec(group) ?? [];
      return Array.from(
        group.slice(heading.length).matchAll(/`([\w-]+[/.][\w./-]+)`/g),
        ([, name]) => path.posix.join(base, name),
      );
    });

    expect(paths.length).toBeGreaterThan(20);
    expect(paths.filter(it => !fs.existsSync(path.join(ROOT, it)))).toEqual([]);
  });
});

function read(file: string): string {
  return fs.readFileSync(path.join(ROOT, file), 'utf8');
}

/** Returns the targets of a page's relative links, as paths from the root. */
function linkedFiles(page: Page): string[] {
  return linksOf(page)
    .map(target => target.split('#')[0])
    .filter(Boolean)
    .map(file => path.posix.join(path.posix.dirname(page.name), file));
}

function navEntries(nav: Nav): string[] {
  return typeof nav === 'string'
    ? [nav]
    : Object.values(nav).flatMap(navEntries);
}

/**
 * Finds the paths of Markdown files in a text. Skips URLs, globs and string
 * literals, which name test fixtures or files that the code opens itself.
 */
function markdownNames(text: string): string[] {
  const matches = text
    .replace(/https?:\/\/\S+/g, '')
    .matchAll(/(?<![\w./*}'\\-])\/?(?:\.\.?\/)*(\w[\w./-]*\.md)\b/g);
  return Array.from(matches, ([, name]) => name);
}
