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
import { refusalOf, refusalText } from './refusals';

const GITLAB: ForgeDialect = {
  name: 'GitLab',
  credentials: 'a token',
  headers: { accept: 'application/json' },
  isBusy: ({ status }) => status === 429,
  textOf: refusalText,
  refusalOf,
};

/** Groups and a project. A number alone would be taken for the id of any project. */
const PROJECT = /^[\w.][\w.-]*(\/[\w.][\w.-]*)+$/;

/** The installations of GitLab that Backstage has integrations for. */
export class Gitlab {
  constructor(
    private readonly integrations: ScmIntegrationRegistry,
    private readonly now: () => Date,
  ) {}

  handles(repositoryUrl: string): boolean {
    return this.integrations.gitlab.byUrl(repositoryUrl) !== undefined;
  }

  /** @throws TerminalError where it cannot be reached as it is configured */
  api(call: ForgeCall): ForgeApi {
    const { href, origin, pathname } = new URL(call.repository.url);
    const config = this.integrations.gitlab.byUrl(href)?.config;
    const root = `${config ? getGitLabIntegrationRelativePath(config) : ''}/`;
    const project = pathname.slice(root.length).replace(/\.git$/, '');
    if (!pathname.startsWith(root) || !PROJECT.test(project)) {
      throw new TerminalError(
        `${href} is not the address of a project on GitLab. Write it like ${origin}${root}group/name.git.`,
      );
    }
    return new ForgeApi(call, GITLAB, {
      apiBaseUrl: config?.apiBaseUrl,
      path: `/projects/${encodeURIComponent(project)}`,
      now: this.now,
    });
  }
}
