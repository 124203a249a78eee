import { parsePipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  closeAll,
  component,
  validDocument,
  setUp,
} from '../__testUtils__/catalogFixture';
import { createRegistry } from '../../engine/registry';
import { builtInSteps } from '../../execution/steps';
import { queriesOf } from '../../database/__testUtils__/queries';

const registry = createRegistry();
registry.addStepRunner(...builtInSteps);

function writingTo(path: string) {
  const steps = [
    { uses: 'http', with: { url: `https://example.com/${path}` } },
  ];
  const text = JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: { stages: [{ name: 'prod', promotion: { steps } }] },
  });
  return parsePipelineDocument(text, registry).pipelines![0];
}

afterAll(closeAll);

describeEachDatabase('pipeline comparison', databases => {
  /** A fleet with one pipeline, `shop`, that was edited and awaits comparison. */
  async function withEdit() {
    const fixture = await setUp(databases);
    const { store, knex, startTemplates } = fixture;
    const save = (name: string, path: string) =>
      store.savePipelineDocument(
        goodDocument({
          entityRef: `component:default/${name}`,
          pipeline: writingTo(path),
          checkIdentity: true,
        }),
        new Date(),
      );
    await save('shop', 'first');
    // Another replica, so that this one starts without a cooldown.
    await startTemplates().identities.resolve();
    const { id } = await save('shop', 'second');
    const unchecked = () =>
      knex('pipelines').whereNotNull('unchecked').pluck('id');
    expect(await unchecked()).toEqual([id]);
    return { ...fixture, id, save, unchecked };
  }

  it('does not require confirmation of a pipeline that only awaits comparison', async () => {
    const { store, id } = await withEdit();
    const snapshot = await store.readSnapshot(id);
    expect(snapshot?.unchecked).toBe(true);
    expect(snapshot?.unconfirmed).toBeUndefined();
  });

  it('runs even if a sync fails', async () => {
    const { pipelines, fail, unchecked } = await withEdit();
    fail(true);
    await expect(pipelines.syncAll()).rejects.toThrow('the catalog is down');
    expect(await unchecked()).toEqual([]);
  });

  it('runs even if a template wave fails', async () => {
    const { templates, fail, unchecked } = await withEdit();
    fail(true);
    await expect(templates.pipelines.syncAll()).rejects.toThrow(
      'the catalog is down',
    );
    expect(await unchecked()).toEqual([]);
  });

  it('releases edited pipelines after each page of a sync, and new ones at its end', async () => {
    const { pipelines, store, web, entities, id, unchecked } = await withEdit();
    web.files.set('/p.yaml', validDocument('mail'));
    entities.push(
      component('mail', {
        'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
      }),
    );
    let afterPages: string[] = [];
    jest.spyOn(store, 'listPipelineEntities').mockImplementation(async () => {
      afterPages = await unchecked();
      return [];
    });
    await pipelines.syncAll();
    expect(afterPages).toHaveLength(1);
    expect(afterPages).not.toContain(id);
    expect(await unchecked()).toEqual([]);
  });

  it('takes a limited share of the time of a sync', async () => {
    const { startTemplates, save, unchecked } = await withEdit();
    let time = Date.now();
    const { identities } = startTemplates({
      now: () => new Date((time += 1000)),
    });
    await identities.resolveEdits();
    expect(await unchecked()).toEqual([]);
    await save('shop', 'third');
    await identities.resolveEdits();
    expect(await unchecked()).toHaveLength(1);
    time += 60_000;
    await identities.resolveEdits();
    expect(await unchecked()).toEqual([]);
  });

  it('is shared by concurrent callers', async () => {
    const statements = async (callers: number) => {
      const { knex, templates } = await withEdit();
      const queries = await queriesOf(knex, () =>
        Promise.all(
          Array.from({ length: callers }, () => templates.identities.resolve()),
        ),
      );
      return queries.length;
    };
    expect(await statements(20)).toBe(await statements(1));
  });
});
