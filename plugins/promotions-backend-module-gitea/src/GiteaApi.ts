import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  ForgeApi,
  ForgeCall,
  ForgeDialect,
  ForgeRequest,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { forgeRefusal } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const errorSchema = z.object({ message: z.string() });

const GITEA: ForgeDialect = {
  name: 'Gitea',
  credentials: 'an access token as `password`',
  headers: { accept: 'application/json' },
  // The integration's `password` is either a token or a user's password.
  scheme: 'Basic',
  isBusy: ({ status }) => status === 429,
  textOf: body => errorSchema.safeParse(body).data?.message ?? '',
  refusalOf: ({ status }, repository, errorText) =>
    forgeRefusal({
      forge: 'Gitea',
      status,
      repository,
      errorText,
      required:
        'a token with the scopes `write:repository` and `write:issue`, of a user with write access',
      check: 'the URL and the branches',
    }),
};

const REPOSITORY = /^([\w.-]+)\/[\w.-]+$/;
const PAGE_SIZE = 50;

/** REST API client for one repository on Gitea or Forgejo. */
export class GiteaApi extends ForgeApi {
  private constructor(
    readonly owner: string,
    readonly webUrl: string,
    ...rest: ConstructorParameters<typeof ForgeApi>
  ) {
    super(...rest);
  }

  /** @throws TerminalError if the URL or the integration is invalid */
  static of(
    call: ForgeCall,
    options: { integrations: ScmIntegrationRegistry; now: () => Date },
  ): GiteaApi {
    const { href, origin, pathname } = new URL(call.repository.url);
    const { baseUrl = origin } =
      options.integrations.gitea.byUrl(href)?.config ?? {};
    const root = new URL(`${baseUrl}/`).pathname;
    const name = pathname.slice(root.length).replace(/(\.git)?\/*$/, '');
    const [, owner] = REPOSITORY.exec(name) ?? [];
    if (!pathname.startsWith(root) || !owner) {
      throw new TerminalError(
        `${href} is not a Gitea repository URL. Expected a URL like ${baseUrl}/owner/name.git.`,
      );
    }
    return new GiteaApi(owner, href, call, GITEA, {
      apiBaseUrl: `${baseUrl}/api/v1`,
      path: `/repos/${name}`,
      now: options.now,
    });
  }

  /**
   * Returns the items of a paginated list. A short page is not necessarily the
   * last one, because administrators can lower the page size.
   */
  async list<T>(
    { path, query }: ForgeRequest,
    schema: z.ZodType<T[]>,
    options: { maxItems: number; until?(item: T): boolean },
  ): Promise<T[]> {
    const found: T[] = [];
    for (let page = 1; found.length < options.maxItems; page++) {
      const response = await this.send({
        path,
        query: { ...query, limit: `${PAGE_SIZE}`, page: `${page}` },
      });
      const items = this.read(response, { status: 200, schema });
      found.push(...items);
      if (
        items.length === 0 ||
        found.length >= Number(response.headers['x-total-count']) ||
        items.some(item => options.until?.(item))
      ) {
        break;
      }
    }
    return found;
  }
}
