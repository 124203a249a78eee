// An esbuild plugin that bundles the backend's steps and sources without their
// implementations, so that `validate` uses the backend's own schemas.
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import ts from 'typescript';

const BACKEND_FILE = /plugins[\\/]promotions-(backend[\w-]*|node)[\\/]src[\\/]/;
const FACTORY = /\bcreate(StepRunner|ConditionSource|FreightSource)\b/;

/** The steps that `init` runs to try its pipeline. */
const COMPLETE = /[\\/](formatUpdate|kustomizeSetImage|yamlUpdate)\.ts$/;

/** The members that validation uses. */
const DEFINITION = [
  'uses',
  'description',
  'schema',
  'secretFields',
  'literalInPolicies',
  'needs',
  'problems',
];

/** The packages that definitions and configuration readers can use. */
const PACKAGES =
  /^(@promotions\/|(@backstage\/(catalog-model|config|errors|filter-predicates|types)|jsonc-parser|lru-cache|minimatch|p-limit|p-timeout|zod|semver|toml-eslint-parser|yaml)(\/|$))/;

export const definitionsOnly = {
  name: 'definitions-only',
  setup(build) {
    build.onLoad({ filter: BACKEND_FILE }, ({ path }) => {
      const text = readFileSync(path, 'utf8');
      return FACTORY.test(text) && !COMPLETE.test(path)
        ? { contents: withoutImplementations(path, text), loader: 'ts' }
        : undefined;
    });

    build.onResolve({ filter: /^/ }, async ({ path, ...from }) => {
      const { importer, kind, resolveDir, pluginData } = from;
      if (pluginData === definitionsOnly || !BACKEND_FILE.test(importer)) {
        return undefined;
      }
      if (!path.startsWith('.') && !PACKAGES.test(path)) {
        return { path, external: true, sideEffects: false };
      }
      const options = {
        importer,
        kind,
        resolveDir,
        pluginData: definitionsOnly,
      };
      const resolved = await build.resolve(path, options);
      return {
        path: resolved.path,
        errors: resolved.errors,
        sideEffects: false,
      };
    });

    build.onEnd(({ metafile }) => {
      const missing = Object.values(metafile?.outputs ?? {})
        .flatMap(output => output.imports)
        .filter(
          ({ external, path }) =>
            external && !isBuiltin(path) && !path.startsWith('.'),
        );
      return {
        errors: [...new Set(missing.map(({ path }) => path))].map(path => ({
          text: `A configuration reader, or the definition of a step or source, needs ${path}. Use it only in the implementation, or add it to PACKAGES.`,
        })),
      };
    });
  },
};

function withoutImplementations(path, text) {
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  const edits = [];
  const visit = node => {
    const [argument] =
      ts.isCallExpression(node) && FACTORY.test(node.expression.getText(file))
        ? node.arguments
        : [];
    if (argument && ts.isObjectLiteralExpression(argument)) {
      const members = argument.properties
        .filter(({ name }) => !name || DEFINITION.includes(name.getText(file)))
        .map(member => member.getText(file));
      edits.unshift({ node: argument, code: `{${members.join(',')}}` });
    } else {
      ts.forEachChild(node, visit);
    }
  };
  visit(file);
  return edits.reduce(
    (result, { node, code }) =>
      result.slice(0, node.getStart(file)) + code + result.slice(node.end),
    text,
  );
}
