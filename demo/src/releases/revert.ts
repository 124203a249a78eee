import { git } from '@promotions/testkit/git';
import {
  DemoComponent,
  deployRepository,
  DemoTarget,
  versionFile,
} from '../components';
import { commitAndPush } from '../shared/commit';

const SAM = { name: 'Sam SRE', email: 'sam@example.com' };

/**
 * Reverts the last commit to a target's version without a promotion, as an
 * engineer might during an incident.
 *
 * @returns the commit hash
 * @throws Error if the target has had only one version
 */
export async function revertInGit(
  gitUrl: string,
  component: DemoComponent,
  target: DemoTarget,
): Promise<string | undefined> {
  const file = versionFile(component, target);
  const url = `${gitUrl}/git/${deployRepository(component)}.git`;
  return commitAndPush(url, SAM, async cwd => {
    const log = await git(['log', '-3', '--format=%H', '--', file], { cwd });
    // The first commit of the file names no version.
    const [, previous, initial] = log.trim().split('\n');
    if (!initial) {
      throw new Error(
        `${component.name} has no earlier version in ${target.name}. Promote another version first.`,
      );
    }
    await git(['checkout', previous, '--', file], { cwd });
    return { message: `Revert ${component.name} in ${target.name}` };
  });
}
