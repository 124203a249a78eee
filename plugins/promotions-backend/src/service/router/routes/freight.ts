import { CreateFreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { checkFreight } from '../../../engine/queries/checkFreight';
import {
  resolveFreight,
  withFreightIds,
} from '../../../engine/queries/resolveFreight';
import { Created, Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

const FREIGHT_PAGE_SIZE = 50;

export function freightHandlers({
  engine,
  store,
  resolver,
  listOriginArtifacts,
  changes: { access },
}: HandlerSources): Handlers {
  const toDraft = async (id: string, request: CreateFreightRequest) => ({
    ...((await resolver?.(id, request)) ?? request),
    isRequested: true,
  });
  return {
    async listFreight({ pipeline, query }) {
      const limit = query.limit ?? FREIGHT_PAGE_SIZE;
      const page = await store.listFreight(pipeline.id, { ...query, limit });
      const narrow = await pipeline.narrowing();
      return { ...page, items: page.items.map(each => narrow.freight(each)) };
    },

    async createFreight({ pipeline: { id }, actor, body }) {
      const draft = await toDraft(id, body);
      const { freight, created } = await engine.createFreight(id, draft, actor);
      return created ? new Created(freight) : freight;
    },

    listOriginArtifacts: async ({ pipeline, query }) => ({
      items: (await listOriginArtifacts?.(pipeline.id, query.origin)) ?? [],
    }),

    async checkFreight({ pipeline: { id }, actor, body }) {
      const draft = await toDraft(id, body);
      return checkFreight(access, id, draft, actor);
    },

    async retractFreight({ pipeline, actor, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      await engine.retractFreight(pipeline.id, request, actor);
    },

    async getFreight({ pipeline, params }) {
      const freight = await resolveFreight(store, pipeline.id, params.freight);
      return (await pipeline.narrowing()).freight(freight);
    },

    async updateFreight({ pipeline, actor, params, body }) {
      const freight = await resolveFreight(store, pipeline.id, params.freight);
      return engine.updateFreight(pipeline.id, freight.id, body, actor);
    },

    async clearFreight({ pipeline, actor, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      await engine.clearFreight(pipeline.id, request, actor);
    },

    async withdrawClearing({ pipeline, actor, query }) {
      const request = await withFreightIds(store, pipeline.id, query);
      await engine.withdrawClearing(pipeline.id, request, actor);
    },

    async rejectFreight({ pipeline, actor, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      await engine.rejectFreight(pipeline.id, request, actor);
    },

    liftRejection: ({ pipeline, actor, request }) =>
      engine.liftRejection(pipeline.id, request, actor),
  };
}
