import { App } from '../App';
import { FRONTEND } from '../packages';
import { indented } from '../report';
import { Insertion, Source } from '../Source';
import { Found } from './jsx';

/** The entry point with the components that apps place themselves. */
export const LEGACY = `${FRONTEND}/legacy`;

/** Something that the app's own JSX must show, such as the tab. */
export interface Part {
  /** The names that `jsx` needs from `LEGACY`. An app that imports the first has the part. */
  imports: string[];
  jsx: string;
  /** The elements after which it certainly belongs. */
  anchors: Found[];
  /** What the user must do. Absent if the anchors are all the places. */
  step?: string;
}

/** Returns the insertions for the parts that the app lacks, and lists the other places as steps. */
export function addParts(app: App, sources: Source[], parts: Part[]) {
  const present = sources.flatMap(source =>
    source
      .findImports(LEGACY)
      .flatMap(it => source.all('ImportSpecifier', source.parentOf(it)))
      .map(({ imported }) => source.textOf(imported)),
  );
  const insertions: Insertion[] = [];
  const importsByFile = new Map<Source, string[]>();
  for (const { imports, jsx, anchors, step } of parts) {
    if (present.includes(imports[0])) {
      continue;
    }
    if (step) {
      const code = `import { ${imports.join(', ')} } from '${LEGACY}';\n${jsx}`;
      app.manualSteps.push(`${step}:\n${indented(code)}`);
    }
    for (const { source, node } of anchors) {
      insertions.push(source.after(node, jsx));
      importsByFile.set(source, [
        ...(importsByFile.get(source) ?? []),
        ...imports,
      ]);
    }
  }
  for (const [source, names] of importsByFile) {
    const bound = source.all('ImportSpecifier').map(({ local }) => local.name);
    const missing = [...new Set(names)].filter(it => !bound.includes(it));
    insertions.push(source.addImport(missing.sort(), LEGACY));
  }
  return insertions;
}

/** Names the files of the elements for a step, or the folder if there are none. */
export function describePlace(
  found: Array<{ source: Source }>,
  folder: string,
) {
  const files = new Set(found.map(({ source }) => source.file));
  return [...files].join(' or ') || folder;
}
