import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { CheckOut } from '@promotions/backstage-plugin-promotions-node/internal';
import { checkTag, COMMIT_HASH } from './arguments';
import { Cloner } from './Cloner';
import { GitLimits } from './limits';
import { resolveAccess } from './remote';

export function createCheckOut({ maxRepositoryBytes }: GitLimits): CheckOut {
  return async ({ url, ref, directory, outbound, signal }) => {
    const label = repositoryName(url);
    await new Cloner({
      access: await resolveAccess(outbound, url),
      location: { workDir: directory, path: '.' },
      state: { key: directory, url, rebuilt: false },
      size: { directory, maxBytes: maxRepositoryBytes, label, signal },
      depth: 1,
    }).revision(
      COMMIT_HASH.test(ref) ? { commit: ref } : { tag: checkTag(ref) },
    );
  };
}
