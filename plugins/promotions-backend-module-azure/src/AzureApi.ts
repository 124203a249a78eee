import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  ForgeRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  azureRepository,
  collectPages,
  forgeRefusal,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const PAGE_SIZE = 100;

/**
 * Azure DevOps can answer 201 where it documents 200. It answers an unauthenticated
 * request with 203 and its sign-in page.
 */
const EQUIVALENT_STATUSES: Record<number, number> = { 201: 200, 203: 401 };

const errorSchema = z.object({ message: z.string() });

const AZURE: ForgeDialect = {
  name: 'Azure DevOps',
  credentials: '`credentials` for the organization',
  headers: { accept: 'application/json', 'x-tfs-fedauthredirect': 'Suppress' },
  isBusy: ({ status }) => status === 429,
  textOf: body => errorSchema.safeParse(body).data?.message ?? '',
  refusalOf: ({ status }, repository, errorText) =>
    forgeRefusal({
      forge: AZURE.name,
      status,
      repository,
      errorText,
      required:
        'the scope Code (Read & write), and the permissions Contribute and Contribute to pull requests',
      check: 'the URL and the branches',
    }),
};

/** REST API client for a repository. Paths are relative to its project's API. */
export class AzureApi extends ForgeApi {
  /** Path of the repository in the API. */
  readonly repository: string;
  readonly webUrl: string;

  /** @throws TerminalError if the URL is invalid or credentials are missing */
  constructor(call: ForgeCall) {
    const { url, credentials } = call.repository;
    const parsed = azureRepository(url);
    if (!parsed) {
      throw new TerminalError(
        `${url} is not an Azure DevOps repository URL. Expected a URL like https://dev.azure.com/organization/project/_git/name.`,
      );
    }
    super(
      call,
      { ...AZURE, scheme: credentials?.scheme ?? 'Basic' },
      { apiBaseUrl: parsed.projectUrl, path: '/_apis', now: () => new Date() },
    );
    this.repository = `/git/repositories/${parsed.name}`;
    this.webUrl = parsed.urls[0];
  }

  async send(request: ForgeRequest): Promise<OutboundResponse> {
    const query = { 'api-version': '7.1', ...request.query };
    const response = await super.send({ ...request, query });
    const { status } = response;
    return { ...response, status: EQUIVALENT_STATUSES[status] ?? status };
  }

  /** Returns the items of a list that is not paginated, or of one page. */
  async items<T>(request: ForgeRequest, item: z.ZodType<T>): Promise<T[]> {
    const schema = z.object({ value: z.array(item) });
    return (await this.ask(request, { status: 200, schema })).value;
  }

  /** @param options - `prefix` is that of the parameters `top` and `skip` */
  list<T>(
    { path, query }: ForgeRequest,
    item: z.ZodType<T>,
    { maxItems, prefix = '$' }: { maxItems: number; prefix?: '$' | '' },
  ): Promise<T[]> {
    return collectPages<T, number>(maxItems, async (skip = 0) => {
      const page = {
        [`${prefix}top`]: `${PAGE_SIZE}`,
        [`${prefix}skip`]: `${skip}`,
      };
      const items = await this.items(
        { path, query: { ...query, ...page } },
        item,
      );
      return {
        items,
        next: items.length < PAGE_SIZE ? undefined : skip + items.length,
      };
    });
  }
}
