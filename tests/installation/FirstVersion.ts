import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { until } from '../e2e/Demo';
import { TOKEN } from './NewApp';

/** For the start of a backend, and for reading its catalog. */
const START_MS = 240_000;

const ENDED_BADLY = ['Failed', 'Errored', 'Aborted'];

/** Takes versions of the first pipeline through its stages. */
export class FirstVersion {
  readonly #api: PromotionsClient;

  constructor(url: string) {
    this.#api = new PromotionsClient({
      discoveryApi: { getBaseUrl: async plugin => `${url}/api/${plugin}` },
      fetchApi: {
        fetch: (input, init) => {
          const request = new Request(input, init);
          request.headers.set('authorization', `Bearer ${TOKEN}`);
          return fetch(request);
        },
      },
    });
  }

  /** @returns the id of the pipeline, once the backend runs and has read it */
  async pipeline(): Promise<string> {
    return until(
      'the pipeline',
      async () => {
        const { items } = await this.#api.listPipelines({});
        const [error] = items.flatMap(({ document }) => document.errors);
        if (error) {
          throw new Error(error.message);
        }
        return items[0]?.id;
      },
      START_MS,
    );
  }

  /** @returns the id of the freight */
  async create(pipeline: string, version: string): Promise<string> {
    const { id } = await this.#api.createFreight(pipeline, {
      artifacts: [{ kind: 'generic', name: 'website', version }],
    });
    return id;
  }

  async ship(pipeline: string, freight: string, stage: string): Promise<void> {
    const { promotion } = await this.#api.createPromotion(pipeline, {
      stage,
      freight,
    });
    await this.arrived(pipeline, freight, stage, promotion?.id);
  }

  /** Waits until it runs in the stage, and is verified there. */
  async arrived(
    pipeline: string,
    freight: string,
    stage: string,
    promotionId?: string,
  ): Promise<void> {
    await until(`${stage} to run the version`, async () => {
      if (promotionId) {
        const promotion = await this.#api.getPromotion(promotionId);
        if (ENDED_BADLY.includes(promotion.phase)) {
          throw new Error(`${stage}: ${promotion.phase} ${promotion.message}`);
        }
      }
      const { status } = await this.#api.getFreight(pipeline, freight);
      return status.verifiedIn[stage];
    });
  }
}
