import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { QuotaDialect } from '@promotions/backstage-plugin-promotions-node/internal';
import { Purpose, refusalOf, errorTextOf } from './errors';

const GITHUB: Omit<ForgeDialect, 'refusalOf'> = {
  name: 'GitHub',
  credentials: 'a token or a GitHub App',
  headers: {
    accept: 'application/vnd.github+json',
    'x-github-api-version': '2022-11-28',
  },
  isBusy: ({ status, headers, body }) =>
    status === 429 ||
    (status === 403 &&
      (headers['retry-after'] !== undefined ||
        headers['x-ratelimit-remaining'] === '0' ||
        /secondary rate limit|abuse detection/i.test(body))),
  textOf: errorTextOf,
};

const GRAPHQL: Pick<QuotaDialect, 'isBusy' | 'quota'> = {
  // GraphQL reports an exhausted quota with the status 200.
  isBusy: response =>
    GITHUB.isBusy(response) ||
    /"type"\s*:\s*"RATE_LIMIT(ED)?"/.test(response.body),
  // It shares only the secondary rate limits with REST.
  quota: {
    name: 'graphql',
    isExhausted: ({ headers }) => headers['x-ratelimit-remaining'] === '0',
  },
};

/** GitHub REST API client for one repository. */
export class GithubApi extends ForgeApi {
  private constructor(
    readonly owner: string,
    /** Client for the GraphQL endpoint, whose path is `/graphql`. */
    readonly graphql: ForgeApi,
    ...rest: ConstructorParameters<typeof ForgeApi>
  ) {
    super(...rest);
  }

  /** @throws TerminalError if the URL or the integration is invalid */
  static of(
    call: ForgeCall,
    {
      integrations,
      now,
    }: { integrations: ScmIntegrationRegistry; now: () => Date },
    purpose?: Purpose,
  ): GithubApi {
    const url = new URL(call.repository.url);
    const { apiBaseUrl } = integrations.github.byUrl(url.href)?.config ?? {};
    const [owner, name, ...rest] = url.pathname
      .replace(/\.git$/, '')
      .split('/')
      .filter(Boolean);
    if (!owner || !name || rest.length > 0) {
      throw new TerminalError(
        `${url.href} is not a GitHub repository URL. Expected a URL like https://${url.host}/owner/name.git.`,
      );
    }
    const path = `/repos/${owner}/${name}`;
    const dialect: ForgeDialect = {
      ...GITHUB,
      refusalOf: (...refused) => refusalOf(...refused, purpose),
    };
    const graphql = new ForgeApi(
      call,
      { ...dialect, ...GRAPHQL },
      {
        apiBaseUrl: apiBaseUrl?.replace(/\/api\/v3\/*$/, '/api'),
        path: '',
        now,
      },
    );
    return new GithubApi(owner, graphql, call, dialect, {
      apiBaseUrl,
      path,
      now,
    });
  }
}
