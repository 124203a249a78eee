import {
  getGitLabIntegrationRelativePath,
  ScmIntegrationRegistry,
} from '@backstage/integration';
import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { refusalOf, errorTextOf } from './errors';

const GITLAB: ForgeDialect = {
  name: 'GitLab',
  credentials: 'a token',
  headers: { accept: 'application/json' },
  isBusy: ({ status }) => status === 429,
  textOf: errorTextOf,
  refusalOf,
};

/**
 * A namespaced project path. A bare number would be interpreted as a project
 * ID.
 */
const PROJECT = /^[\w.][\w.-]*(\/[\w.][\w.-]*)+$/;

/** Creates API clients for the GitLab instances in Backstage's integrations. */
export class Gitlab {
  constructor(
    private readonly integrations: ScmIntegrationRegistry,
    private readonly now: () => Date,
  ) {}

  handles(repositoryUrl: string): boolean {
    return this.integrations.gitlab.byUrl(repositoryUrl) !== undefined;
  }

  /** @throws TerminalError if the URL or the integration is invalid */
  api(call: ForgeCall): ForgeApi {
    const { href, origin, pathname } = new URL(call.repository.url);
    const config = this.integrations.gitlab.byUrl(href)?.config;
    const root = `${config ? getGitLabIntegrationRelativePath(config) : ''}/`;
    const project = pathname.slice(root.length).replace(/\.git$/, '');
    if (!pathname.startsWith(root) || !PROJECT.test(project)) {
      throw new TerminalError(
        `${href} is not a GitLab project URL. Expected a URL like ${origin}${root}group/name.git.`,
      );
    }
    return new ForgeApi(call, GITLAB, {
      apiBaseUrl: config?.apiBaseUrl,
      path: `/projects/${encodeURIComponent(project)}`,
      now: this.now,
    });
  }
}
