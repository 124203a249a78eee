import {
  AzureDevOpsCredentialsProvider,
  BitbucketCloudIntegrationConfig,
  DefaultAzureDevOpsCredentialsProvider,
  DefaultGithubCredentialsProvider,
  DefaultGitlabCredentialsProvider,
  getBitbucketCloudOAuthToken,
  ScmIntegrationRegistry,
} from '@backstage/integration';
import {
  GrantedRepository,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { withForgeStatus } from '@promotions/backstage-plugin-promotions-node/internal';
import { codeCommitCredentials } from './codeCommitCredentials';
import { isBelow } from './forgeApi';

/** HTTP credentials for Git. */
export type RepositoryCredentials = NonNullable<
  GrantedRepository['credentials']
>;

/** Returns the credentials of the Backstage integration for a repository. */
export type CredentialsProvider = (
  url: URL,
) => Promise<RepositoryCredentials | undefined>;

/**
 * Provides integration credentials for repositories whose grant has none. Only
 * for HTTPS URLs.
 *
 * @param tokens - replaces the calls to identity providers in tests
 */
export function integrationCredentials(
  integrations: ScmIntegrationRegistry,
  tokens: {
    azure?: AzureDevOpsCredentialsProvider;
    bitbucketCloud?: typeof getBitbucketCloudOAuthToken;
  } = {},
): CredentialsProvider {
  const github =
    DefaultGithubCredentialsProvider.fromIntegrations(integrations);
  const gitlab =
    DefaultGitlabCredentialsProvider.fromIntegrations(integrations);
  let { azure } = tokens;

  const byType: Record<string, CredentialsProvider> = {
    github: async ({ href: url }) => {
      const { token } = await github.getCredentials({ url }).catch(error => {
        throw githubAppRefusal(error, url) ?? error;
      });
      return basic('x-access-token', token);
    },
    gitlab: async ({ href: url }) =>
      basic('oauth2', (await gitlab.getCredentials({ url })).token),
    async gitea(url) {
      // Without a username, the password is a token, which any name can use.
      const { username, password } =
        integrations.gitea.byUrl(url)?.config ?? {};
      return basic(username ?? 'oauth2', password);
    },
    async azure(url) {
      if (!hasAzureCredentials(integrations, url)) {
        return undefined;
      }
      azure ??=
        DefaultAzureDevOpsCredentialsProvider.fromIntegrations(integrations);
      const found = await azure.getCredentials({ url: url.href });
      return found?.type === 'bearer'
        ? bearer(found.token)
        : basic('pat', found?.token);
    },
    bitbucketCloud: url =>
      bitbucketCloudCredentials(
        integrations.bitbucketCloud.byUrl(url)?.config ?? {},
        tokens.bitbucketCloud,
      ),
    async bitbucketServer(url) {
      const { token, username, password } =
        integrations.bitbucketServer.byUrl(url)?.config ?? {};
      return token ? bearer(token) : basic(username, password);
    },
  };

  return async url =>
    url.protocol === 'https:'
      ? ((await byType[integrations.byUrl(url)?.type ?? '']?.(url)) ??
        byCloneHost(integrations, url))
      : undefined;
}

/** Backstage reports these as plain errors, which would be retried as an outage. */
function githubAppRefusal({ message }: Error, url: string): Error | undefined {
  const problem = /does not have access to a repository/.test(message)
    ? `is not installed on ${url}. Ask an administrator to add the repository to its installation. Backstage caches that list for up to an hour.`
    : /application for \S+ is suspended/.test(message) &&
      `is suspended for ${url}. Ask an administrator to unsuspend it.`;
  // Status 403 makes steps treat this as denied access, which does not close a
  // pull request that is in review.
  return problem
    ? withForgeStatus(new TerminalError(`The GitHub App ${problem}`), 403)
    : undefined;
}

/** Integrations that may serve git from another host than their web pages. */
function byCloneHost(
  { gerrit, harness, awsCodeCommit }: ScmIntegrationRegistry,
  url: URL,
): RepositoryCredentials | undefined {
  const review =
    gerrit.byUrl(url) ??
    gerrit
      .list()
      .find(
        ({ config: { cloneUrl } }) =>
          cloneUrl && isBelow(new URL(cloneUrl), url),
      );
  if (review) {
    return basic(review.config.username, review.config.password);
  }
  const code =
    harness.byUrl(url) ??
    (url.host === 'git.harness.io' && harness.byHost('app.harness.io'));
  if (code) {
    return basic('token', code.config.apiKey ?? code.config.token);
  }
  const aws = awsCodeCommit
    .list()
    .find(
      ({ config: { region } }) =>
        url.host === `git-codecommit.${region}.amazonaws.com`,
    );
  return aws && codeCommitCredentials(url, aws.config);
}

/**
 * Without configured credentials, Backstage's provider would use the identity
 * of the backend's machine, or fail for a public repository.
 */
function hasAzureCredentials({ azure }: ScmIntegrationRegistry, url: URL) {
  const [, organization] = url.pathname.split('/');
  return azure
    .list()
    .filter(({ config }) => config.host === url.host)
    .flatMap(({ config }) => config.credentials ?? [])
    .some(
      ({ organizations }) =>
        // Backstage's provider falls back to the machine's identity only on dev.azure.com.
        url.host !== 'dev.azure.com' ||
        !organizations?.length ||
        organizations.includes(organization),
    );
}

/** Each kind of token has its own fixed username. */
async function bitbucketCloudCredentials(
  config: Partial<BitbucketCloudIntegrationConfig>,
  getOAuthToken = getBitbucketCloudOAuthToken,
) {
  const { clientId, clientSecret, token, username, appPassword } = config;
  if (clientId && clientSecret) {
    return basic('x-token-auth', await getOAuthToken(clientId, clientSecret));
  }
  return token
    ? basic('x-bitbucket-api-token-auth', token)
    : basic(username, appPassword);
}

function basic(username?: string, password?: string) {
  return username && password ? { username, password } : undefined;
}

function bearer(password: string): RepositoryCredentials {
  return { username: 'token', password, scheme: 'Bearer' };
}
