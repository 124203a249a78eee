import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DemoComponent } from '../components';
import { commitAndPush, DEVELOPERS } from '../shared/commit';

// Two typical errors: an unknown key and an unknown stage.
const INVALID_STAGE = `    - name: canary
      colour: blue
      freight: [{ origin: app, sources: { stages: [nowhere] } }]
`;

/**
 * Adds errors to a component's pipeline document, or removes them. Idempotent.
 *
 * @returns the commit hash, or undefined if nothing changed
 */
export async function changeDocument(
  gitUrl: string,
  { name, isTemplated }: DemoComponent,
  change: 'break' | 'fix',
): Promise<string | undefined> {
  if (isTemplated) {
    throw new Error(
      `${name} has no pipeline document, because it uses a template. Choose another component, such as podinfo.`,
    );
  }
  return commitAndPush(
    `${gitUrl}/git/${name}.git`,
    DEVELOPERS.ben,
    async directory => {
      const file = documentOf(directory);
      const good = (await readFile(file, 'utf8')).replace(INVALID_STAGE, '');
      await writeFile(file, change === 'break' ? good + INVALID_STAGE : good);
      return {
        message:
          change === 'break' ? 'Add a canary stage' : 'Remove the canary stage',
      };
    },
  );
}

function documentOf(directory: string): string {
  const inFolder = join(directory, 'deploy/promotions.yaml');
  return existsSync(inFolder) ? inFolder : join(directory, 'promotions.yaml');
}
