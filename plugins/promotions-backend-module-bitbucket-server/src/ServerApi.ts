import { BitbucketServerIntegrationConfig } from '@backstage/integration';
import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  ForgeRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  bitbucketServerBaseUrl,
  collectPages,
  forgeRefusal,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const PAGE_SIZE = 100;

const CLONE_PATH = /^(.*)\/scm\/(~?[\w.-]+)\/([\w.-]+?)(?:\.git)?$/;

const errorSchema = z.object({
  errors: z.array(z.object({ message: z.string() })),
});

const BITBUCKET: ForgeDialect = {
  name: 'Bitbucket',
  credentials: 'an HTTP access token as `token`',
  headers: { accept: 'application/json' },
  isBusy: ({ status }) => status === 429,
  textOf: body =>
    (errorSchema.safeParse(body).data?.errors ?? [])
      .map(({ message }) => message)
      .join(' '),
  refusalOf: ({ status, body }, repository, errorText) =>
    body.includes('DuplicatePullRequestException')
      ? new Error('A pull request for these branches already exists.')
      : forgeRefusal({
          forge: BITBUCKET.name,
          status,
          repository,
          errorText,
          required: "a user's token with the permission Repository write",
          check: 'the URL and the branches',
        }),
};

/** REST API client for a repository. Paths are relative to `/rest`. */
export class ServerApi extends ForgeApi {
  readonly #repository: string;

  /** @throws TerminalError if the URL is invalid or credentials are missing */
  constructor(call: ForgeCall, config?: BitbucketServerIntegrationConfig) {
    const { url, credentials } = call.repository;
    const { origin, pathname } = new URL(url);
    const [, prefix, key, slug] = CLONE_PATH.exec(pathname) ?? [];
    const apiBaseUrl = config && bitbucketServerBaseUrl(config);
    const root = new URL(apiBaseUrl ?? origin).pathname.replace(/\/$/, '');
    // With any other prefix, grants and environments would check another path
    // than the API uses, as in `/scm/granted/name/scm/other/name`.
    if (!slug || prefix !== root) {
      throw new TerminalError(
        `${url} is not a Bitbucket clone URL. Expected a URL like ${origin}${root}/scm/project/name.git.`,
      );
    }
    super(
      call,
      { ...BITBUCKET, scheme: credentials?.scheme ?? 'Basic' },
      {
        apiBaseUrl,
        path: '/rest',
        now: () => new Date(),
      },
    );
    this.#repository = `projects/${key}/repos/${slug}`;
  }

  /** Returns the path of the repository in one of the server's APIs. */
  pathIn(api: 'api' | 'git' | 'required-builds'): string {
    return `/${api}/latest/${this.#repository}`;
  }

  async send(request: ForgeRequest): Promise<OutboundResponse> {
    const response = await super.send(request);
    // An authenticated user who lacks a permission also gets 401.
    return response.status === 401 && response.headers['x-ausername']
      ? { ...response, status: 403 }
      : response;
  }

  list<T>(
    { path, query }: ForgeRequest,
    item: z.ZodType<T>,
    maxItems: number,
  ): Promise<T[]> {
    const limit = `${Math.min(PAGE_SIZE, maxItems)}`;
    const schema = z.object({
      values: z.array(item),
      nextPageStart: z.number().nullish(),
    });
    return collectPages<T, number>(maxItems, async (start = 0) => {
      const { values, nextPageStart } = await this.ask(
        { path, query: { ...query, limit, start: `${start}` } },
        { status: 200, schema },
      );
      return { items: values, next: nextPageStart ?? undefined };
    });
  }
}
