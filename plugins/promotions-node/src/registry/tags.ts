import { OutboundResponse } from '../outbound';
import { z } from 'zod';
import { readJson } from './responses';
import { Session } from './Session';

export const TAG = /^\w[\w.-]{0,127}$/;

/** The maximum that ECR accepts. */
const PAGE_SIZE = 1000;
const MAX_PAGES = 1000;
const MAX_TAGS = 100_000;

const list = z.object({ tags: z.array(z.string()).nullable() });

/** Lists all tags of a repository, unordered. */
export async function listTags(
  session: Session,
  api: string,
): Promise<string[]> {
  const all = new Set<string>();
  const requested = new Set<string>();
  let query: string | undefined = `?n=${PAGE_SIZE}`;
  let isGuess = false;
  while (query && !requested.has(query)) {
    if (requested.size === MAX_PAGES || all.size > MAX_TAGS) {
      throw new Error(
        `The repository exceeds the limit of ${MAX_TAGS} tags or ${MAX_PAGES} pages. Delete old tags, or follow a single tag with \`select: digest\`.`,
      );
    }
    requested.add(query);
    const page: Page = await session.poll(`${api}/tags/list${query}`, {
      // Google returns all tags at once, with the details of every manifest.
      maxBytes: 32 * 1024 * 1024,
      read: readPage,
      // Without a link to the next page, the query is a guess that passes a tag
      // as `last`. ECR rejects that, because it accepts only its own tokens, so
      // treat it as the end of the list.
      ifRejected: isGuess ? { tags: [] } : undefined,
      // Do not cache a last page that may be full: its ETag does not change
      // when another page is added.
      isCacheable: ({ tags, next }) => Boolean(next) || tags.length % 50 !== 0,
    });
    page.tags.forEach(tag => all.add(tag));
    isGuess = !page.next;
    query = page.next ?? queryAfter(page.tags);
  }
  return [...all].filter(tag => TAG.test(tag));
}

interface Page {
  tags: string[];
  next?: string;
}

function readPage(response: OutboundResponse): Page {
  const tags = readJson(response, list, 'tags').tags ?? [];
  return { tags, next: nextPageQuery(response) };
}

/** Some registries do not link from a full page to the next one. */
function queryAfter(tags: string[]): string | undefined {
  return tags.length === PAGE_SIZE
    ? `?n=${PAGE_SIZE}&last=${encodeURIComponent(tags[PAGE_SIZE - 1])}`
    : undefined;
}

/**
 * Returns only the query of the `Link` to the next page, because Artifactory
 * and proxies return a wrong host and path.
 */
export function nextPageQuery({
  headers,
}: OutboundResponse): string | undefined {
  return /<[^<>?]*(\?[^<>]*)>[^,<]*\brel="?next/i.exec(headers.link ?? '')?.[1];
}
