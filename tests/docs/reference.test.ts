import { readPages } from './lib/pages';
import { referencePages } from './reference';
import {
  COMMAND,
  currentText,
  FOLDER,
  ReferencePage,
  updatedText,
} from './reference/regions';

describe('the reference', () => {
  const stepPages = readPages().filter(({ name }) =>
    name.startsWith(`${FOLDER}/steps/`),
  );
  let generated: ReferencePage[];
  beforeAll(async () => {
    generated = await referencePages();
  });

  it('is up to date', async () => {
    const problems = [];
    for (const page of generated) {
      const text = currentText(page);
      if ((await updatedText(page, text)) !== text) {
        problems.push(
          `${page.file} is missing or out of date. Run ${COMMAND}.`,
        );
      }
    }

    expect(problems).toEqual([]);
  });

  it('has no page for a step that does not exist', () => {
    const expected = generated.map(({ file }) => `${FOLDER}/${file}`);

    expect(
      stepPages.map(({ name }) => name).filter(n => !expected.includes(n)),
    ).toEqual([]);
  });

  it('has an example on the page of every step', () => {
    const withoutExample = stepPages.filter(({ name, blocks }) => {
      const [, step] = /([^/]+)\.md$/.exec(name)!;
      return (
        step !== 'README' &&
        !blocks.some(({ text }) => text.includes(`uses: ${step}\n`))
      );
    });

    expect(withoutExample.map(({ name }) => name)).toEqual([]);
  });
});

describe('updatedText', () => {
  const page = { file: 'example.md', title: 'Example' };

  it('replaces, adds and removes regions, and keeps the text around them', async () => {
    const created = await updatedText({
      ...page,
      regions: { changed: 'Old', removed: 'Obsolete' },
    });
    const before = created.replace('<!-- END changed -->', '$&\n\nNote');

    const after = await updatedText(
      { ...page, regions: { added: 'Added', changed: 'New `$&`' } },
      before,
    );

    expect(after.split('\n').filter(line => /^[^<]/.test(line))).toEqual([
      '# Example',
      'New `$&`',
      'Note',
      'Added',
    ]);
  });
});
