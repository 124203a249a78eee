// yarn release:pack [--repository <url>] [directory]
//
// Builds the published packages and packs each into a tarball in the directory.
// Fails if a package would not work once installed.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureInstalled } from './lib/install.mjs';
import { problemsOf } from './lib/release/check.mjs';
import { publishedPackages } from './lib/release/packages.mjs';
import { withAddresses } from './lib/release/readme.mjs';
import { repositoryOf } from './lib/release/repository.mjs';
import { pack, unpack } from './lib/release/tar.mjs';
import { cacheDir, fromRoot, root } from './lib/root.mjs';
import { withTools } from './lib/tools.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { repository: { type: 'string' } },
});
const target = resolve(positionals[0] ?? fromRoot('release'));

await withTools();
await ensureInstalled();
const repository = repositoryOf(values.repository);

console.log('Building the type declarations. This takes a few minutes.');
run(['build:types']);
console.log('Building the packages.');
run(['backstage-cli', 'repo', 'build']);

mkdirSync(target, { recursive: true });
const work = join(cacheDir, 'release');
const problems = [];
const packages = publishedPackages();
for (const { name, folder } of packages) {
  const file = `${name.split('/')[1]}.tgz`;
  console.log(`Packing ${file}`);
  rmSync(work, { recursive: true, force: true });
  mkdirSync(work, { recursive: true });
  const packed = join(work, file);
  run(['workspace', name, 'pack', '--out', packed], {
    PROMOTIONS_BUILT: '1',
  });
  const content = unpack(packed, work);
  cpSync(fromRoot('LICENSE'), join(content, 'LICENSE'));
  withAddresses(content, { folder, repository });
  problems.push(...problemsOf(content).map(problem => `${name}: ${problem}`));
  pack(content, join(target, file));
}

problems.forEach(problem => console.error(problem));
console.log(`${packages.length} packages in ${target}`);
process.exit(problems.length > 0 ? 1 : 0);

function run(args, env = {}) {
  const { status, stdout, stderr } = spawnSync('yarn', args, {
    cwd: root,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    shell: process.platform === 'win32',
  });
  if (status !== 0) {
    console.error(`${stdout}${stderr}`);
    console.error(`yarn ${args.join(' ')} failed.`);
    process.exit(1);
  }
}
