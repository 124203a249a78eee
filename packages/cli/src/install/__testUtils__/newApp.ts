import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { dirname, join } from 'node:path';

// eslint-disable-next-line no-restricted-syntax -- Test helpers are never built.
const ROOT = join(__dirname, '../../../../..');

/** The package of the app generator, and its template. */
export const TEMPLATES = {
  current: ['@backstage/create-app', 'default-app'],
  'current with the old frontend': ['@backstage/create-app', 'legacy-app'],
  oldest: ['create-app-oldest', 'next-app'],
  'oldest with the old frontend': ['create-app-oldest', 'default-app'],
};

/** Copies a template of `@backstage/create-app`, and fills in its name and versions. */
export function copyTemplate(kind: keyof typeof TEMPLATES, folder: string) {
  const [name, template] = TEMPLATES[kind];
  const generator = dirname(require.resolve(`${name}/package.json`));
  const { packageVersions } = require(
    join(generator, 'dist/lib/versions.cjs.js'),
  );
  fs.cpSync(join(generator, 'templates', template), folder, {
    recursive: true,
    filter: path => !/\/(\.yarn|public)$/.test(path),
  });
  const files = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' });
  for (const file of files.filter(it => it.endsWith('.hbs'))) {
    const text = fs
      .readFileSync(join(folder, file), 'utf8')
      .replace(/\{\{ ?version '(.+?)' ?\}\}/g, (_, it) => packageVersions[it])
      .replace(/\{\{ ?name ?\}\}/g, 'shop');
    fs.rmSync(join(folder, file));
    fs.writeFileSync(join(folder, file.slice(0, -'.hbs'.length)), text);
  }
}

/** Packs only the real package.json of each package, which is all that `install --skip-install` reads. */
export function packManifests(folder: string) {
  const contents = join(folder, 'package');
  fs.mkdirSync(contents, { recursive: true });
  const patterns = ['plugins/*/package.json', 'packages/cli/package.json'];
  for (const file of fs.globSync(patterns, { cwd: ROOT })) {
    const text = fs.readFileSync(join(ROOT, file), 'utf8');
    const packed = `${JSON.parse(text).name.split('/')[1]}.tgz`;
    fs.writeFileSync(join(contents, 'package.json'), text);
    execFileSync('tar', ['-czf', packed, 'package'], { cwd: folder });
  }
  fs.rmSync(contents, { recursive: true });
}
