import {
  BranchQuery,
  RepositoryFiles,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { findOpener, readWriters } from '../filters/writers';
import { Forges } from '../forges/Forges';
import { GitCall } from '../git/Git';

/**
 * Returns the promotions or tasks that claim to have written a commit. A squash can
 * drop the trailers, so the marker in the pull request is the fallback.
 */
export async function readClaimedWriters(
  forges: Forges,
  query: BranchQuery,
  commit: string,
  call: GitCall,
): Promise<string[]> {
  const [{ writers, changeRequest }] = await readWriters([commit], call);
  if (writers || !changeRequest || !forges.providerOf(query.repository)) {
    return writers ?? [];
  }
  const forge = await forges.connect(query, query.repository);
  const request = await forge.provider.get(forge.call, Number(changeRequest));
  const opener = request.mergeCommit === commit && findOpener(request.body);
  return opener ? [opener] : [];
}

export async function listOpenRequests(
  forges: Forges,
  query: Parameters<RepositoryFiles['openRequests']>[0],
) {
  const { provider, call } = await forges.connect(query, query.repository);
  if (!provider.findOpen) {
    throw new Error(`The provider "${provider.name}" cannot list them.`);
  }
  const open = await provider.findOpen(call, query.branch);
  return open.flatMap(({ url, title, body }) => {
    const writer = findOpener(body);
    return writer ? { url, title, writer } : [];
  });
}
