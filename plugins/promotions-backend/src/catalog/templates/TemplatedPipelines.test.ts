import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { JsonObject } from '@backstage/types';
import { createConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { z } from 'zod';
import {
  closeAll,
  component,
  validDocument,
  setUp,
} from '../__testUtils__/catalogFixture';
import { readConfig } from '../../service/config';
import { createRegistry } from '../../engine/registry';
import { createOutbounds } from '../../outbound';
import { builtInSteps } from '../../execution/steps';
import { service, user } from './__testUtils__/service';

const PIA = 'user:default/pia';

afterEach(closeAll);

describeEachDatabase('TemplatedPipelines', databases => {
  async function published() {
    const world = await setUp(databases);
    const { library, pipelines } = world.templates;
    await library.publish(service(1), PIA);
    await library.publish(service(2, '- { name: last }'), PIA);
    const on = async (version: number) =>
      (await world.list()).filter(
        ({ document }) => document.ref === `template:service@${version}`,
      ).length;
    return { ...world, library, on, wave: () => pipelines.syncAll() };
  }

  it.each(['documents', 'templates'])(
    'keeps ID and history from a document through two versions and back, %s first',
    async first => {
      const { web, entities, pipelines, wave, list, library, store, knex } =
        await published();
      const sync = async () => {
        await (first === 'templates' && wave());
        await pipelines.syncAll();
        await wave();
        const [{ id }, ...others] = await list();
        const stages = await knex('pipeline_stages')
          .orderBy('stage')
          .pluck('stage');
        return { id, others, stages: stages.join() };
      };
      web.files.set('/p.yaml', validDocument('own', ['mine']));
      const own = component('shop', {
        'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
      });
      entities[0] = own;
      const start = await sync();

      entities[0] = user('shop');
      expect(await sync()).toEqual({ ...start, stages: 'dev,prod' });
      await library.setRollout('service', { version: 2 }, PIA);
      expect(await sync()).toEqual({ ...start, stages: 'dev,last,prod' });
      entities[0] = own;
      expect(await sync()).toEqual(start);

      const { items } = await store.listTimeline(start.id, { limit: 10 });
      expect(items.map(({ kind }) => kind)).toEqual(
        ['changed', 'moved', 'changed', 'changed', 'moved', 'changed'].map(
          kind => `document.${kind}`,
        ),
      );
    },
  );

  it.each([
    ['one file', ['/both.yaml'], {}],
    ['two files', ['/jobs.yaml', '/shop.yaml'], {}],
    ['an invalid parameter', ['/both.yaml'], { replicas: 0 }],
  ])(
    'continues the pipeline of the same name, and hands it back: %s',
    async (_, files, parameters) => {
      const { web, entities, pipelines, wave, list } = await published();
      web.files.set(
        '/both.yaml',
        `${validDocument('jobs')}---${validDocument('shop')}`,
      );
      web.files.set('/jobs.yaml', validDocument('jobs'));
      web.files.set('/shop.yaml', validDocument('shop'));
      const ids = async () =>
        Object.fromEntries((await list()).map(({ name, id }) => [name, id]));
      const own = component('shop', {
        'promotions/pipeline-ref': files
          .map(file => `url:${web.url(file)}`)
          .join(),
      });
      entities[0] = own;
      await pipelines.syncAll();
      const before = await ids();

      entities[0] = user('shop', parameters);
      await wave();
      expect(await ids()).toEqual({ shop: before.shop });

      entities[0] = own;
      await pipelines.syncAll();
      expect(await ids()).toEqual(before);
    },
  );

  it('logs who rolled a version out, but not as the author of other changes', async () => {
    const { entities, wave, library, store } = await published();
    const seen = new Set<string>();
    const newAuthors = async () => {
      await wave();
      const { items } = await store.listChangeLog({});
      const added = items.filter(
        it => it.kind === 'document' && !seen.has(it.id),
      );
      added.forEach(({ id }) => seen.add(id));
      return Object.fromEntries(
        added.map(it => [it.pipelineName, it.actor ?? it.unknown?.join()]),
      );
    };
    entities.push(
      user('shop'),
      user('pinned'),
      component('site', {}, { type: 'website' }),
    );
    expect(await newAuthors()).toEqual({ shop: 'author', pinned: 'author' });

    entities[1] = component('pinned', { 'promotions/pipeline': 'service@2' });
    entities.push(user('late'));
    const assign = { 'spec.type': 'website' };
    await library.setRollout('service', { version: 2, assign }, PIA);
    expect(await newAuthors()).toEqual({
      shop: PIA,
      site: PIA,
      pinned: 'author',
      late: 'author',
    });

    entities.push(component('blog', {}, { type: 'website' }));
    expect(await newAuthors()).toEqual({ blog: 'author' });
  });

  it('restores pipelines that a lagging replica archived', async () => {
    const { entities, wave, list, store } = await published();
    entities.push(user('shop'));
    await wave();
    const [{ id, entityRef }] = await list();

    await store.archivePipelines(entityRef, [], new Date());
    await wave();

    expect(await list()).toMatchObject([{ id, state: 'Active' }]);
  });

  it('applies a change once when two replicas run the same wave', async () => {
    const { entities, library, wave, list, store, startTemplates, on } =
      await published();
    entities.push(user('a'), user('b'));
    const twice = () =>
      Promise.all([wave(), startTemplates().pipelines.syncAll()]);
    await twice();
    await library.setRollout('service', { version: 2 }, PIA);
    await twice();

    expect(await on(2)).toBe(2);
    for (const { id } of await list()) {
      const { items } = await store.listTimeline(id, { limit: 10 });
      expect(items).toHaveLength(2);
    }
  });

  it('archives pipelines when the assignment is removed, but not while the catalog is down', async () => {
    const { entities, library, wave, list, fail, pipelines } =
      await published();
    entities.push(
      component('shop', { 'promotions/pipeline-ref': 'template' }),
      component('site', {}, { type: 'website' }),
    );
    const assigned = { version: 1, assign: { 'spec.type': 'service' } };
    await library.setRollout('service', assigned, PIA);
    await wave();
    await pipelines.syncAll();
    const before = await list();
    expect(before).toMatchObject([{ name: 'shop', state: 'Active' }]);

    await library.setRollout('service', { version: 1 }, PIA);
    fail(true);
    await expect(wave()).rejects.toThrow('the catalog is down');
    expect(await list()).toEqual(before);
    fail(false);
    await wave();
    expect(await list()).toEqual([]);

    await library.setRollout('service', assigned, PIA);
    await wave();
    expect(await list()).toMatchObject([{ id: before[0].id }]);
  });

  it('resumes a wave after a restart, and reverses one midway', async () => {
    const { entities, library, wave, on, startTemplates, saved } =
      await published();
    entities.push(...Array.from({ length: 40 }, (_, n) => user(`s${n}`)));
    await wave();
    await library.setRollout('service', { version: 2 }, PIA);
    const stop = new AbortController();
    await startTemplates({ saved: async () => stop.abort() }).pipelines.syncAll(
      stop.signal,
    );
    expect(await on(2)).toBe(25);
    expect(await library.all()).toMatchObject([{ isFinished: false }]);

    saved.length = 0;
    await startTemplates().pipelines.syncAll();
    expect([await on(2), saved.length]).toEqual([40, 15]);

    await library.setRollout('service', { version: 1 }, PIA);
    let turned: Promise<void> | undefined;
    await startTemplates({
      saved: () =>
        (turned ??= library.setRollout('service', { version: 2 }, PIA)),
    }).pipelines.syncAll();
    expect(await on(2)).toBe(40);
    expect(await library.all()).toMatchObject([{ isFinished: true }]);
  });

  it('applies a large wave immediately, but spreads out the evaluations', async () => {
    const { entities, startTemplates, knex } = await published();
    entities.push(...Array.from({ length: 110 }, (_, n) => user(`s${n}`)));
    const now = new Date('2026-12-01T12:00:00Z');
    const dueAt = jest.fn();

    await startTemplates({ now: () => now, dueAt }).pipelines.syncAll();

    const wakes = await knex('pipelines')
      .where({ state: 'Active' })
      .orderBy('wake_at')
      .pluck('wake_at');
    expect(wakes.map(at => Number(at) - now.getTime())).toEqual([
      ...Array(100).fill(0),
      ...Array(10).fill(60_200),
    ]);
    expect(dueAt.mock.calls).toEqual([['2026-12-01T12:01:00.200Z']]);
    expect(await knex('outbox').where({ kind: 'timeline' })).toHaveLength(110);
    expect(await knex('outbox').where({ kind: 'signal' })).toHaveLength(100);
  });

  it('limits each pipeline to the grants of its own entity', async () => {
    const { entities, startTemplates, list } = await setUp(databases);
    entities.push(user('a'), user('b'));
    const registry = createRegistry();
    registry.addStepRunner(...builtInSteps);
    const calling =
      "- { name: call, promotion: { steps: [{ uses: http, with: { url: 'https://ci.example.com/${{ entity.metadata.name }}' } }] } }";
    const grantedTo = async (name: string) => {
      const config = new ConfigReader({
        promotions: {
          templates: { documents: [service(1, calling)] },
          grants: [
            {
              name,
              entities: { 'metadata.name': name },
              hosts: [{ host: 'ci.example.com' }],
            },
          ],
        },
      });
      const { reachFor } = createOutbounds({
        config: readConfig(config),
        integrations: ScmIntegrations.fromConfig(config),
      });
      await startTemplates({ config, registry, reachFor }).pipelines.syncAll();
      return (await list()).map(({ state }) => state);
    };

    expect(await grantedTo('a')).toEqual(['Active', 'Broken']);
    expect(await grantedTo('b')).toEqual(['Broken', 'Active']);
  });

  it('stores the object that an external stage watches', async () => {
    const { entities, startTemplates, list, store } = await setUp(databases);
    entities.push(user('shop', { replicas: 2 }));
    const registry = createRegistry();
    registry.addConditionSource(
      createConditionSource({
        uses: 'argocd',
        description: 'Accepts any Application.',
        schema: z.looseObject({}),
        probe: jest.fn(),
      }),
    );
    const external =
      "- { name: edge, promotion: { strategy: external, argocd: { cluster: 'c${{ parameters.replicas }}', name: '${{ entity.metadata.name }}-${{ stage.name }}' } } }";
    const config = new ConfigReader({
      promotions: { templates: { documents: [service(1, external)] } },
    });
    await startTemplates({ config, registry }).pipelines.syncAll();

    const [{ id }] = await list();
    expect((await store.readSnapshot(id))?.pipeline.stages[2]).toMatchObject({
      external: { steps: [{ uses: 'argocd-sync' }] },
      targets: [{ name: 'edge' }],
      conditions: [{ config: { cluster: 'c2', name: 'shop-edge' } }],
    });
  });

  it('applies a configured rollout and validates it at startup', async () => {
    const { entities, startTemplates, on } = await published();
    entities.push(user('shop'));
    const start = (templates: JsonObject) =>
      startTemplates({
        config: new ConfigReader({ promotions: { templates } }),
      });
    const rollouts = { service: { version: 3 } };
    const { pipelines, library } = start({ documents: [service(3)], rollouts });
    await pipelines.syncAll();

    expect(await on(3)).toBe(1);
    await expect(
      library.setRollout('service', { version: 1 }, PIA),
    ).rejects.toThrow(/Change it there/);
    expect(() => start({ rollouts })).toThrow(
      /rollouts.service.*Version 3 not found/,
    );
    expect(() => start({ documents: [service(1), service(1)] })).toThrow(
      /Duplicate template/,
    );
    expect(() => start({ documents: [service(1, '- { name: dev }')] })).toThrow(
      /documents\[0\].*Line 10/,
    );
  });
});
