import {
  createFreightSource,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import {
  gitHostName,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { resolveAccess } from '../git/remote';
import { gitConfig } from './config';
import { RepositoryCache } from './RepositoryCache';
import { watchBranch } from './watchBranch';
import { watchTags } from './watchTags';

/**
 * The freight source `git`: discovers new commits on a branch, or new version
 * tags.
 */
export function createGitSource(cache: RepositoryCache): FreightSource {
  const source = createFreightSource({
    uses: 'git',
    description: 'Watches a branch or the tags of a git repository',
    schema: gitConfig,
    needs: ({ url }) => ({ repositories: [url] }),
    async discover(context) {
      const access = await resolveAccess(context.outbound, context.config.url);
      return context.config.tags
        ? watchTags(cache, access, context, context.config.tags)
        : watchBranch(cache, access, context);
    },
  });
  return withSharedSystem(
    ({ url }: { url: string }) => gitHostName(url),
    source,
  );
}
