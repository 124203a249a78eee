import {
  Board,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { PromotionsCollatorFactory } from './PromotionsCollatorFactory';

const PIPELINES = 10_000;
const TEMPLATE = '/catalog/:namespace/:kind/:name/promotions';

/** An API with many pipelines, of which every hundredth has many versions. */
function largeApi() {
  const requests = { pipelines: 0, boards: 0 };
  const pipeline = (index: number): PipelineSummary => ({
    id: `p${index}`,
    entityRef: `component:default/c${index}`,
    name: `c${index}`,
    state: 'Active',
    revision: 1,
    document: { ref: 'url:https://example.com', state: 'Good', errors: [] },
    createdAt: '2026-01-01T00:00:00Z',
    updatedAt: '2026-01-01T00:00:00Z',
  });
  return {
    asked: requests,
    client: {
      listPipelines: async ({ limit = 0, cursor = '0' } = {}) => {
        requests.pipelines += 1;
        const start = Number(cursor);
        const next = start + limit;
        return {
          items: Array.from({ length: limit }, (_, i) => pipeline(start + i)),
          ...(next < PIPELINES && { nextCursor: String(next) }),
        };
      },
      getBoard: async (
        id: string,
        { freightCursor }: { freightCursor?: string } = {},
      ) => {
        requests.boards += 1;
        const hasMore = Number(id.slice(1)) % 100 === 0 && !freightCursor;
        return {
          stages: [{ name: 'dev', current: [] }],
          freight: [],
          ...(hasMore && { nextFreightCursor: 'more' }),
        } as unknown as Board;
      },
    },
  };
}

describe('10,000 pipelines', () => {
  it('take one request per 100 pipelines, and one per 500 versions of each', async () => {
    const { client, asked: requests } = largeApi();
    const collator = await new PromotionsCollatorFactory(
      client,
      TEMPLATE,
    ).getCollator();
    let documents = 0;
    for await (const _ of collator) {
      documents += 1;
    }

    expect(documents).toBe(2 * PIPELINES);
    expect(requests).toEqual({ pipelines: 100, boards: PIPELINES + 100 });
  });

  it('are read with backpressure', async () => {
    const { client, asked: requests } = largeApi();
    const collator = await new PromotionsCollatorFactory(
      client,
      TEMPLATE,
    ).getCollator();
    await collator[Symbol.asyncIterator]().next();
    await new Promise(resolve => setTimeout(resolve, 50));

    expect(requests.pipelines).toBe(1);
    expect(requests.boards).toBeLessThan(20);
    collator.destroy();
  });
});
