/*
 * yarn docs:reference: updates the generated regions of the pages in
 * docs/reference, creates missing pages, and copies the findings to the plugin.
 */
import { fn } from 'jest-mock';
import fs from 'node:fs';
import { referencePages } from '.';
import { extractFindingHelp, HELP_FILE } from './findingHelp';
import { currentText, FOLDER, pathOf, updatedText } from './regions';

// Backstage's mock services call jest.fn().
Object.assign(globalThis, { jest: { fn } });

async function generate() {
  const help = JSON.stringify(extractFindingHelp(), null, 2);
  fs.writeFileSync(HELP_FILE, `${help}\n`);
  for (const page of await referencePages()) {
    const current = currentText(page);
    const updated = await updatedText(page, current);
    if (updated !== current) {
      fs.writeFileSync(pathOf(page), updated);
      process.stdout.write(`Updated ${FOLDER}/${page.file}\n`);
    }
  }
}

generate().then(
  () => process.exit(),
  (error: Error) => {
    process.stderr.write(`${error.stack}\n`);
    process.exit(1);
  },
);
