import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { readJson } from './answers';
import { Session } from './Session';

export const TAG = /^\w[\w.-]{0,127}$/;

/** ECR refuses more. */
const PAGE = 1000;
const MOST_PAGES = 1000;
const MOST_TAGS = 100_000;

const list = z.object({ tags: z.array(z.string()).nullable() });

/** All tags of a repository, in no order. */
export async function listTags(
  session: Session,
  api: string,
): Promise<string[]> {
  const all = new Set<string>();
  const asked = new Set<string>();
  let query: string | undefined = `?n=${PAGE}`;
  while (query && !asked.has(query)) {
    if (asked.size === MOST_PAGES || all.size > MOST_TAGS) {
      throw new Error(
        `The repository has more than ${MOST_TAGS} tags or ${MOST_PAGES} pages of them, which is the limit. Delete old tags, or follow one with \`select: digest\`.`,
      );
    }
    asked.add(query);
    const page: Page = await session.poll(`${api}/tags/list${query}`, {
      // Google sends all at once, with the details of every manifest.
      maxBytes: 32 * 1024 * 1024,
      read: readPage,
      // A last page that may be full keeps its ETag when another one follows.
      mayKeep: ({ tags, next }) => Boolean(next) || tags.length % 50 !== 0,
    });
    page.tags.forEach(tag => all.add(tag));
    query = page.next;
  }
  return [...all].filter(tag => TAG.test(tag));
}

interface Page {
  tags: string[];
  next?: string;
}

function readPage(response: OutboundResponse): Page {
  const tags = readJson(response, list, 'tags').tags ?? [];
  // The query alone: Artifactory and proxies get host and path wrong.
  const [, linked] =
    /<[^<>?]*(\?[^<>]*)>[^,<]*\brel="?next/i.exec(
      response.headers.link ?? '',
    ) ?? [];
  const after =
    tags.length === PAGE
      ? `?n=${PAGE}&last=${encodeURIComponent(tags[PAGE - 1])}`
      : undefined;
  return { tags, next: linked ?? after };
}
