// Runs in a package's directory before it is packed. This includes installation
// from a git URL, where nothing has been built yet.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { headCommit } from './lib/release/commit.mjs';
import { cacheDir, fromRoot, root } from './lib/root.mjs';

if (process.env.npm_config_user_agent?.startsWith('npm/')) {
  fail(
    'npm leaves workspace versions in the package, which cannot be installed. Use: npm run release:pack',
  );
}
if (!process.env.PROMOTIONS_BUILT) {
  buildTypes();
  run(['backstage-cli', 'package', 'build']);
}
run(['backstage-cli', 'package', 'prepack']);

// postpack restores the file.
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
manifest.gitHead = headCommit();
// Only this repository may use the internal entry point.
delete manifest.exports?.['./internal'];
delete manifest.typesVersions?.['*']?.internal;
writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`);

/**
 * Emits this package's type declarations without type checking. Yarn builds each
 * package in its own clone, where `yarn build:types` would take minutes.
 */
function buildTypes() {
  const project = resolve(cacheDir, `tsconfig.${basename(process.cwd())}.json`);
  mkdirSync(cacheDir, { recursive: true });
  writeFileSync(
    project,
    JSON.stringify({
      extends: fromRoot('tsconfig.build.json'),
      include: [
        resolve('src'),
        // Ambient module declarations.
        fromRoot('plugins/*/src/*.d.ts'),
      ],
    }),
  );
  run(['tsc', '--project', project, '--noCheck'], root);
}

function run(args, cwd = process.cwd()) {
  const { status } = spawnSync('yarn', args, {
    cwd,
    shell: process.platform === 'win32',
    stdio: 'inherit',
  });
  if (status !== 0) {
    fail(`yarn ${args.join(' ')} failed.`);
  }
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
