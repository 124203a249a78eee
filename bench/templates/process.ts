/* The backend under test: the plugin, with an in-memory catalog. */
import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import eventsPlugin from '@backstage/plugin-events-backend';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import express from 'express';
import { runBackendProcess } from '../lib/productionBackend';

function entityOf(n: number): Entity {
  const name = `service-${n}`;
  const source = `url:https://git.example.com/shop/${name}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      description: `The service ${name} of the shop`,
      labels: { tier: 'backend' },
      tags: ['java', 'shop'],
      annotations: {
        'backstage.io/managed-by-location': `${source}/catalog-info.yaml`,
        'backstage.io/source-location': `${source}/`,
        'backstage.io/techdocs-ref': 'dir:.',
        // The others are assigned the template.
        ...(n === 0 && { 'promotions/pipeline': 'service' }),
      },
    },
    spec: {
      type: 'service',
      lifecycle: 'production',
      owner: 'group:default/shop',
      system: 'shop',
    },
    relations: [
      { type: 'ownedBy', targetRef: 'group:default/shop' },
      { type: 'partOf', targetRef: 'system:default/shop' },
    ],
  };
}

const entities = Array.from(
  { length: Number(process.env.COMPONENTS) },
  (_, n) => entityOf(n),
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
