import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DemoComponent } from '../components';
import { commitAndPush, DEVELOPERS } from '../shared/commit';
import { CHANGES } from './changes';
import { pushImage } from './image';

export interface DemoRelease {
  component: string;
  version: string;
  commit: string;
  subject: string;
}

/**
 * Pushes the next version of a component to its source repository, as a
 * developer would.
 *
 * @param gitUrl - base URL of the git server
 */
export async function release(
  gitUrl: string,
  { name, isRecipe }: DemoComponent,
): Promise<DemoRelease> {
  const result = { version: '', subject: '' };
  const commit = await commitAndPush(
    `${gitUrl}/git/${name}.git`,
    pick(Object.values(DEVELOPERS)),
    async directory => {
      const file = join(directory, 'src/version.txt');
      const version = nextVersion((await readFile(file, 'utf8')).trim());
      const change = pick(CHANGES);
      await writeFile(file, `${version}\n`);
      await appendFile(
        join(directory, 'src/CHANGES.md'),
        `\n## ${version}\n\n- ${change}.\n`,
      );
      Object.assign(result, { version, subject: change });
      return { message: change, tag: `v${version}` };
    },
  );
  if (!commit) {
    throw new Error(`The next version of ${name} changed nothing.`);
  }
  const released = { component: name, commit, ...result };
  if (isRecipe) {
    await pushImage(gitUrl, released);
  }
  return released;
}

function pick<T>(items: T[]): T {
  return items[Math.floor(Math.random() * items.length)];
}

/** Every fifth release is a minor one; the others are patches. */
function nextVersion(version: string): string {
  const [major, minor, patch] = version.split('.').map(Number);
  return patch >= 4
    ? `${major}.${minor + 1}.0`
    : `${major}.${minor}.${patch + 1}`;
}
