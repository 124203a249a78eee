import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { until } from '../e2e/Demo';

/** Time for the backend to start and read its catalog. */
const START_MS = 240_000;

/** The pipeline of Getting started, as one caller sees it through the API. */
export class ExamplePipeline {
  private constructor(
    readonly api: PromotionsClient,
    readonly id: string,
  ) {}

  /** Waits until the backend has started and read the pipeline. */
  static async open(url: string, token: string): Promise<ExamplePipeline> {
    const api = new PromotionsClient({
      discoveryApi: { getBaseUrl: async plugin => `${url}/api/${plugin}` },
      fetchApi: {
        fetch: (input, init) => {
          const request = new Request(input, init);
          request.headers.set('authorization', `Bearer ${token}`);
          return fetch(request);
        },
      },
    });
    // Backstage logs an error for a request to a plugin that is slow to start.
    await until(
      'the backend to be ready',
      async () => (await fetch(`${url}/.backstage/health/v1/readiness`)).ok,
      START_MS,
    );
    const id = await until(
      'the pipeline',
      async () => {
        const { items } = await api.listPipelines({});
        const [error] = items.flatMap(({ document }) => document.errors);
        if (error) {
          throw new Error(error.message);
        }
        return items[0]?.id;
      },
      START_MS,
    );
    return new ExamplePipeline(api, id);
  }
}
