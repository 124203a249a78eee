// Copies the @deprecated tags of promotions-common's re-exports to the emitted
// declarations. API Extractor and the declaration bundler drop comments on
// re-exports, so the reports and the published types would not have the tags.
import { readFileSync, writeFileSync } from 'node:fs';
import ts from 'typescript';
import { fromRoot } from './lib/root.mjs';

const entry = fromRoot(
  'dist-types/plugins/promotions-common/src/deprecated.d.ts',
);
const program = ts.createProgram([entry], {
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  types: [],
});
const checker = program.getTypeChecker();
const entryModule = checker.getSymbolAtLocation(program.getSourceFile(entry));

const insertions = checker.getExportsOfModule(entryModule).flatMap(symbol => {
  const tag = ts.getJSDocDeprecatedTag(symbol.declarations[0]);
  if (!tag) {
    throw new Error(`${symbol.name} has no @deprecated tag in deprecated.ts.`);
  }
  return checker
    .getAliasedSymbol(symbol)
    .declarations.filter(node => !ts.getJSDocDeprecatedTag(node))
    .map(node => ({
      file: node.getSourceFile().fileName,
      // Every export has a doc comment, for its release tag.
      position: ts.getJSDocCommentsAndTags(node).at(-1).end - '*/'.length,
      text: `\n * @deprecated ${ts.getTextOfJSDocComment(tag.comment)}\n `,
    }));
});

// Insert from the end, so that earlier positions stay valid.
insertions.sort((a, b) => b.position - a.position);
for (const { file, position, text } of insertions) {
  const before = readFileSync(file, 'utf8');
  writeFileSync(
    file,
    before.slice(0, position).trimEnd() + text + before.slice(position),
  );
}
