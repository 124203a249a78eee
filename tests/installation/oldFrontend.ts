import { blocksOf } from './manual';
import { NewApp } from './NewApp';

const SECTION = 'Apps on the old frontend system';
const FIRST_IMPORT = /^import /m;
const OUR_IMPORT = /import \{[^}]*\} from '@promotions[^']*';/;

/** A part of an example, and its position in the app's file. */
type Edit = { take: RegExp } & ({ before: RegExp } | { insteadOf: RegExp });

/** Adds the catalog filter, which the command leaves to the user. */
export function addToOldFrontend(app: NewApp) {
  const [routes] = blocksOf(
    'docs/operations/install-options.md',
    SECTION,
    'tsx',
  );
  copy(routes, app, 'packages/app/src/App.tsx', [
    { take: OUR_IMPORT, insteadOf: OUR_IMPORT },
    { take: /import \{ DefaultFilters.*/, before: FIRST_IMPORT },
    { take: /const catalogFilters[^;]*;/, before: /const routes/ },
    { take: /<CatalogIndexPage .*?\/>/, insteadOf: /<CatalogIndexPage \/>/ },
  ]);
}

function copy(example: string, app: NewApp, file: string, edits: Edit[]) {
  for (const edit of edits) {
    const [part] = edit.take.exec(example) ?? [];
    const text = app.read(file);
    const changed =
      'before' in edit
        ? text.replace(edit.before, found => `${part}\n${found}`)
        : text.replace(edit.insteadOf, () => `${part}`);
    if (!part || changed === text) {
      throw new Error(`${edit.take} of the example does not fit ${file}.`);
    }
    app.write(file, changed);
  }
}
