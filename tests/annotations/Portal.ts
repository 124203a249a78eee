import { BackendFeature } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  NotificationSendOptions,
  notificationService,
} from '@backstage/plugin-notifications-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  documentUrlOf,
  provideService,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { parse } from 'yaml';
import { readPage } from '../docs/lib/pages';

const GUIDE = readPage('docs/guides/argo-cd-boards.md');

export type Portal = Awaited<ReturnType<typeof startPortal>>;

/** Starts a backend with the guide's configuration, for Argo CD's or Kubernetes' annotations. */
export async function startPortal(options: {
  argoCd?: { url: string; token: string };
  /** Added to `promotions.kubernetes.annotations`, which is off without it. */
  kubernetes?: object;
  /** The annotations of each component. */
  components: Record<string, Record<string, string>>;
  /** Added to `promotions.argocd.annotations`. */
  settings?: object;
  /** Added to the entry of `promotions.argocd.instances`. */
  instance?: object;
  promotions?: { kubernetes?: object; [key: string]: unknown };
  /** Added to the root configuration. */
  config?: object;
  /** Added to the catalog. `annotate` changes them in place. */
  entities?: Entity[];
  features?: BackendFeature[];
}) {
  const entities: Entity[] = Object.entries(options.components).map(
    ([name, annotations]) => ({
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: { name, namespace: 'default', annotations: { ...annotations } },
      spec: { owner: 'group:default/team' },
    }),
  );
  entities.push(...(options.entities ?? []));
  const { argocd } = parse(GUIDE.blocks[0].text).promotions;
  Object.assign(argocd.annotations, options.settings);
  Object.assign(argocd.instances[0], options.instance);
  const { kubernetes } = parse(GUIDE.blocks[1].text).promotions;
  Object.assign(kubernetes.annotations, options.kubernetes);
  const documents: Record<string, string> = {};
  const catalog = catalogServiceMock({ entities });
  const { url, token } = options.argoCd ?? {};
  const instances = [{ name: 'main', url, token }];
  const notifications: Array<NotificationSendOptions['payload']> = [];
  const backend = await startBackend({
    features: [
      gitModule,
      kubernetesModule,
      provideService(catalogServiceRef, catalog),
      provideService(notificationService, {
        async send({ payload }) {
          notifications.push(payload);
        },
      }),
      ...(options.features ?? []),
    ],
    documents,
    config: {
      ...options.config,
      argocd: { appLocatorMethods: [{ type: 'config', instances }] },
      promotions: {
        ...(options.argoCd && { argocd }),
        releases: { healthGracePeriod: '1s' },
        ...options.promotions,
        kubernetes: {
          ...(options.kubernetes && kubernetes),
          ...options.promotions?.kubernetes,
        },
      },
    },
  });
  const { client } = backend;
  const sync = async () => {
    await backend.runTask('read-documents');
    await backend.runTask('generate-pipelines');
  };
  const findId = async (name: string) => {
    const { items } = await client.listPipelines({
      entityRef: `component:default/${name}`,
    });
    return items.find(({ state }) => state !== 'Archived')?.id;
  };
  const board = async (name: string) =>
    client.getBoard(await until(() => findId(name)));
  /** Sets or removes an annotation. No periodic sync follows. */
  const edit = (name: string, key: string, value?: string) => {
    const { metadata } = entities.find(it => it.metadata.name === name)!;
    const { [key]: _, ...others } = metadata.annotations!;
    metadata.annotations = { ...others, ...(value && { [key]: value }) };
  };
  const annotate = async (name: string, key: string, value?: string) => {
    edit(name, key, value);
    await sync();
  };
  await sync();
  return {
    ...backend,
    notifications,
    catalog,
    documents,
    edit,
    sync,
    findId,
    board,
    annotate,
    declare(name: string, document: string) {
      documents[name] = document;
      return annotate(
        name,
        'promotions/pipeline-ref',
        `url:${documentUrlOf(name)}`,
      );
    },
    /** Waits for the cards, each written as its stage, its version and its first finding. */
    async expectCards(name: string, ...expected: string[]) {
      const read = async () => {
        const { stages, freight } = await board(name);
        return stages.map(stage => {
          const current = freight.find(({ id }) =>
            stage.current.some(it => it.freight === id),
          );
          const version = current ? displayVersion(current) : '-';
          return `${stage.name} ${version} ${stage.findings?.[0]?.kind}`;
        });
      };
      // After a timeout, the comparison shows the difference.
      await until(async () => `${await read()}` === `${expected}`).catch(
        () => {},
      );
      expect(await read()).toEqual(expected);
    },
  };
}
