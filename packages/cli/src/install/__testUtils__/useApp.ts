import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runCli } from '../../__testUtils__/runCli';
import { copyTemplate, packManifests, TEMPLATES } from './newApp';

export const BACKEND = '@promotions/backstage-plugin-promotions-backend';
export const FRONTEND = '@promotions/backstage-plugin-promotions';
export const ALLOW_ALL =
  '@backstage/plugin-permission-backend-module-allow-all-policy';
export const INDEX = 'packages/backend/src/index.ts';
export const APP = 'packages/app/src/App.tsx';
export const CONFIG = 'app-config.yaml';
export const DOCKERFILE = 'packages/backend/Dockerfile';

/** Gives the tests of a file new apps, next to a folder `release` with packed files. */
export function useApp() {
  const folders = { parent: '', root: '' };
  beforeAll(() => {
    folders.parent = fs.mkdtempSync(join(tmpdir(), 'promotions-install-'));
    packManifests(join(folders.parent, 'release'));
  });
  afterAll(() => fs.rmSync(folders.parent, { recursive: true }));

  const read = (file: string) =>
    fs.readFileSync(join(folders.root, file), 'utf8');
  function write(file: string, text: string) {
    const path = join(folders.root, file);
    fs.mkdirSync(dirname(path), { recursive: true });
    fs.writeFileSync(path, text);
  }
  return {
    folders,
    read,
    write,
    createApp(kind: keyof typeof TEMPLATES = 'current') {
      folders.root = fs.mkdtempSync(join(folders.parent, 'app-'));
      copyTemplate(kind, folders.root);
    },
    remove(file: string) {
      fs.rmSync(join(folders.root, file), { recursive: true });
    },
    edit(
      file: string,
      from: string | RegExp,
      to: string | ((match: string, group: string) => string),
    ) {
      const text = read(file).replace(from, to as string);
      if (text === read(file)) {
        throw new Error(`${file} does not contain ${from}.`);
      }
      write(file, text);
    },
    snapshot: (): Record<string, string> =>
      Object.fromEntries(
        fs
          .readdirSync(folders.root, { recursive: true, encoding: 'utf8' })
          .filter(file => fs.statSync(join(folders.root, file)).isFile())
          .map(file => [file, read(file)]),
      ),
    install: (...options: string[]) =>
      runCli(['install', '../release', '--skip-install', ...options], {
        cwd: folders.root,
      }),
  };
}
