// node build.mjs [directory]
//
// Bundles the program and its dependencies. Each command is a separate chunk,
// so that a start loads only the code that it needs.
import { build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- all packages get their commit from the release scripts
import { headCommit } from '../../scripts/lib/release/commit.mjs';
import { definitionsOnly } from './definitionsOnly.mjs';
import { withoutUnusedCode } from './withoutUnusedCode.mjs';

const root = import.meta.dirname;
const outdir = resolve(process.argv[2] ?? join(root, 'dist'));

if (!process.argv[2]) {
  rmSync(outdir, { recursive: true, force: true });
}

/**
 * Modules that `program.ts` imports from a second bundle. These commands parse
 * documents. In one bundle, all commands would load that code, because esbuild
 * puts everything behind a package's entry point into one chunk.
 */
const DOCUMENT_COMMANDS = {
  import: './import/command',
  init: './init/command',
  install: './install/command',
  validate: './validate/command',
  schema: './validate/schemaCommand',
};

/**
 * All bundles share `exitCodes.ts`, so that there is one class `CliError`. The
 * backend's configuration readers have their own, for the same reason as above.
 */
const ENTRY_POINTS = [
  { promotions: 'src/main.ts', exitCodes: 'src/exitCodes.ts' },
  { validateConfig: 'src/validate/validateConfig.ts' },
  Object.fromEntries(
    Object.entries(DOCUMENT_COMMANDS).map(([name, path]) => [
      name,
      `./src/${path}.ts`,
    ]),
  ),
];

const linkBundles = {
  name: 'link-bundles',
  setup({ onResolve }) {
    const link = name => ({ path: `./${name}.mjs`, external: true });
    onResolve({ filter: /^\.[./]*\/exitCodes$/ }, () => link('exitCodes'));
    onResolve({ filter: /^\.\/validateConfig$/ }, () => link('validateConfig'));
    for (const [name, path] of Object.entries(DOCUMENT_COMMANDS)) {
      onResolve({ filter: new RegExp(`^${path}$`) }, () => link(name));
    }
  },
};

const options = {
  absWorkingDir: root,
  outdir,
  outExtension: { '.js': '.mjs' },
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node22',
  // ES modules allow unused code to be removed.
  mainFields: ['module', 'main'],
  minifyWhitespace: true,
  minifySyntax: true,
  define: {
    'process.env.PROMOTIONS_BUILD_COMMIT': JSON.stringify(headCommit() ?? ''),
  },
  metafile: true,
  plugins: [linkBundles, definitionsOnly, withoutUnusedCode],
  logLevel: 'warning',
  banner: {
    // CommonJS dependencies require the modules of Node.js, and the editor of
    // large YAML files starts its own file as a worker.
    js: "import{createRequire as __createRequire}from'node:module';import{fileURLToPath as __toPath}from'node:url';const require=__createRequire(import.meta.url),__filename=__toPath(import.meta.url);",
  },
};
const results = await Promise.all(
  ENTRY_POINTS.map(entryPoints => build({ ...options, entryPoints })),
);

writeFileSync(
  join(outdir, 'pipeline.schema.json'),
  execFileSync(process.execPath, [join(outdir, 'promotions.mjs'), 'schema'], {
    maxBuffer: Infinity,
  }),
);

const inputs = results
  .flatMap(({ metafile }) => Object.values(metafile.outputs))
  .flatMap(output =>
    Object.keys(output.inputs).filter(
      file => output.inputs[file].bytesInOutput,
    ),
  );
const packages = [...new Set(inputs.flatMap(packageFolder))]
  .map(folder => join(root, folder))
  .map(folder => ({ folder, ...readJson(join(folder, 'package.json')) }))
  .sort((a, b) => a.name.localeCompare(b.name));
writeFileSync(
  join(outdir, 'THIRD_PARTY_NOTICES.txt'),
  packages.map(notice).join('\n'),
);

/** The folder of the dependency or plugin that contains the file. */
function packageFolder(file) {
  const dependency = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file);
  return (dependency ?? /^.*plugins\/[^/]+/.exec(file))?.[0] ?? [];
}

function notice({ folder, name, version, license }) {
  const texts = readdirSync(folder)
    .filter(file => /^(licen[cs]e|notice|copying)/i.test(file))
    .map(file => readFileSync(join(folder, file), 'utf8').trim());
  // The package's own LICENSE has the text of this one.
  if (texts.length === 0 && !license?.includes('Apache-2.0')) {
    throw new Error(`${name} has no license file, so it cannot be bundled.`);
  }
  return [`== ${name} ${version} (${license})`, ...texts, ''].join('\n\n');
}

function readJson(file) {
  return JSON.parse(readFileSync(file, 'utf8'));
}
