/* The backend under test: the plugin, with an in-memory catalog. */
import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import eventsPlugin from '@backstage/plugin-events-backend';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import express from 'express';
import { runBackendProcess } from '../lib/productionBackend';
import { entityOf, nameOf } from '../watch/pipelines';

const entities = Array.from(
  { length: Number(process.env.COMPONENTS) },
  (_, n) => {
    const entity = entityOf(nameOf(n), { url: '', every: 0 });
    const { 'promotions/pipeline-ref': _own, ...others } =
      entity.metadata.annotations ?? {};
    entity.metadata.annotations = {
      ...others,
      // The others are assigned the template.
      ...(n === 0 && { 'promotions/pipeline': 'service' }),
    };
    return entity;
  },
);
const byRef = new Map(
  entities.map(each => [`component:default/${each.metadata.name}`, each]),
);

const catalog = createBackendPlugin({
  pluginId: 'catalog',
  register(reg) {
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        const router = express.Router().use(express.json({ limit: '5mb' }));
        router.get('/entities/by-query', ({ query }, response) => {
          const from = Number(query.cursor ?? 0);
          const to = from + Number(query.limit);
          response.json({
            items: entities.slice(from, to),
            pageInfo: to < entities.length ? { nextCursor: String(to) } : {},
          });
        });
        router.post('/entities/by-refs', ({ body }, response) => {
          response.json({
            items: body.entityRefs.map((ref: string) => byRef.get(ref)),
          });
        });
        http.use(router);
      },
    });
  },
});

runBackendProcess([catalog, eventsPlugin, promotionsPlugin]);
