import { BitbucketCloudIntegrationConfig } from '@backstage/integration';
import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  collectPages,
  forgeRefusal,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

/** The maximum for pull requests. */
const PAGE_SIZE = 50;

/** The user names with which git sends an access token and an API token. */
const TOKEN_USERS = ['x-token-auth', 'x-bitbucket-api-token-auth'];

const errorSchema = z.object({ error: z.object({ message: z.string() }) });

const BITBUCKET: ForgeDialect = {
  name: 'Bitbucket',
  credentials: 'an email address as `username` and an API token as `token`',
  headers: { accept: 'application/json' },
  isBusy: ({ status }) => status === 429,
  textOf: body => errorSchema.safeParse(body).data?.error.message ?? '',
  refusalOf: ({ status }, repository, errorText) =>
    forgeRefusal({
      forge: BITBUCKET.name,
      status,
      repository,
      errorText,
      required:
        'a token that can read and write repositories and pull requests',
      check: 'the URL and the branches',
    }),
};

/** REST API client for one repository on Bitbucket Cloud. */
export class CloudApi extends ForgeApi {
  /** `workspace/name`. */
  readonly repository: string;

  /** @throws TerminalError if the URL is invalid or credentials are missing */
  constructor(call: ForgeCall, config?: BitbucketCloudIntegrationConfig) {
    const { url, credentials } = call.repository;
    const [, repository] =
      /^\/([\w.-]+\/[\w.-]+?)(?:\.git)?$/.exec(new URL(url).pathname) ?? [];
    if (!repository) {
      throw new TerminalError(
        `${url} is not a Bitbucket repository URL. Expected a URL like https://bitbucket.org/workspace/name.git.`,
      );
    }
    // With an API token, the API takes the email address of the account.
    const username =
      (config?.token === credentials?.password && config?.username) ||
      (credentials?.username ?? '');
    super(
      {
        ...call,
        repository: {
          url,
          credentials: credentials && { ...credentials, username },
        },
      },
      {
        ...BITBUCKET,
        scheme: TOKEN_USERS.includes(username) ? 'Bearer' : 'Basic',
      },
      {
        apiBaseUrl: config?.apiBaseUrl,
        path: `/repositories/${repository}`,
        now: () => new Date(),
      },
    );
    this.repository = repository;
  }

  /** @param query - pairs, because a parameter can be repeated */
  list<T>(
    { path, query = [] }: { path: string; query?: Array<[string, string]> },
    item: z.ZodType<T>,
    maxItems: number,
  ): Promise<T[]> {
    const pagelen = `${Math.min(PAGE_SIZE, maxItems)}`;
    const first = `?${new URLSearchParams([...query, ['pagelen', pagelen]])}`;
    const schema = z.object({ values: z.array(item), next: z.url().nullish() });
    return collectPages<T, string>(maxItems, async (search = first) => {
      const { values, next } = await this.ask(
        { path: path + search },
        { status: 200, schema },
      );
      // Use only the query of the link, so that it cannot lead elsewhere.
      return { items: values, next: next ? new URL(next).search : undefined };
    });
  }
}
