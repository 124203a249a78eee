import { ResponseError } from '@backstage/errors';
import { DocumentCollatorFactory } from '@backstage/plugin-search-common';
import {
  apiLimits,
  Board,
  PromotionsApi,
  Page,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Readable } from 'node:stream';
import { PipelineDocuments, PromotionsDocument } from './documents';
import { documentReadPermission } from './visibility';

/**
 * Indexes all pipelines sequentially, holding only one page of pipelines and
 * one board in memory.
 */
export class PromotionsCollatorFactory implements DocumentCollatorFactory {
  readonly type = 'promotions';
  readonly visibilityPermission = documentReadPermission;

  constructor(
    private readonly client: Pick<PromotionsApi, 'listPipelines' | 'getBoard'>,
    private readonly locationTemplate: string,
  ) {}

  async getCollator(): Promise<Readable> {
    return Readable.from(this.#documents());
  }

  async *#documents(): AsyncGenerator<PromotionsDocument> {
    let cursor: string | undefined;
    do {
      const page: Page<PipelineSummary> = await this.client.listPipelines({
        limit: apiLimits.pageSize,
        cursor,
      });
      for (const pipeline of page.items) {
        if (pipeline.state !== 'Archived') {
          yield* this.#documentsOf(pipeline);
        }
      }
      cursor = page.nextCursor;
    } while (cursor);
  }

  async *#documentsOf(
    pipeline: PipelineSummary,
  ): AsyncGenerator<PromotionsDocument> {
    const documents = new PipelineDocuments(pipeline, this.locationTemplate);
    let freightCursor: string | undefined;
    do {
      const board = await this.#board(pipeline.id, freightCursor);
      if (!board) {
        return;
      }
      if (!freightCursor) {
        yield documents.ofPipeline();
        const known = [...board.freight, ...(board.namedFreight ?? [])];
        yield* board.stages.map(stage => documents.ofStage(stage, known));
      }
      yield* board.freight.map(freight => documents.ofVersion(freight));
      freightCursor = board.nextFreightCursor;
    } while (freightCursor);
  }

  /** @returns undefined if the pipeline was deleted in the meantime */
  async #board(
    id: string,
    freightCursor: string | undefined,
  ): Promise<Board | undefined> {
    try {
      return await this.client.getBoard(id, {
        freightLimit: apiLimits.boardFreight,
        freightCursor,
      });
    } catch (error) {
      if (error instanceof ResponseError && error.statusCode === 404) {
        return undefined;
      }
      throw error;
    }
  }
}
