import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { Access } from './environment';
import { defaultBranch } from './remote';

/**
 * Builds the message for a missing branch, which names the default branch.
 *
 * @param key - the key of the document that selects the branch
 */
export async function describeMissingBranch(
  access: Access,
  { branch, key = 'branch' }: { branch?: string; key?: string },
  signal: AbortSignal,
): Promise<string> {
  const call = { cwd: temporaryDirectory(), signal };
  const existing = await defaultBranch(access, call).catch(() => undefined);
  const advice = existing
    ? `Its default branch is "${existing}". Set \`${key}: ${existing}\`, or create the branch.`
    : `Create it, or set \`${key}\` to an existing branch.`;
  return `${repositoryName(access.url)} has no branch "${branch}". ${advice}`;
}
