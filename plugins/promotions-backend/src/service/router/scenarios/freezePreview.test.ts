import {
  Board,
  FreezePreview,
  MatrixPage,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { BEN, component, declared } from '@promotions/testkit/api';
import { calendarWorld } from '../__testUtils__/calendarWorld';
import { expectResponse } from '../__testUtils__/expectResponse';

const PREVIEW = '/fleet/freeze-preview';

const others = (length: number) =>
  Array.from(
    { length },
    (_, n) => `component:default/${`${n}`.padStart(63, 'x')}`,
  );

describeAnyDatabase('a freeze with a selection', databases => {
  const setUp = async () => calendarWorld(await databases.create());

  it.each<[string, object, string[]]>([
    [
      'a component',
      { selection: { entityRefs: ['Component:Pay'] } },
      ['pay dev', 'pay prod'],
    ],
    [
      'an owner',
      { selection: { owners: ['group:web'] }, stages: ['d*'] },
      ['cart dev', 'shop dev'],
    ],
    [
      'both, in an environment',
      {
        selection: {
          entityRefs: ['component:cart'],
          owners: ['group:money'],
          environments: ['live'],
        },
      },
      ['cart prod', 'pay prod'],
    ],
    [
      'stages without an environment',
      {
        selection: { environments: ['dev', 'prod'] },
        entities: { 'metadata.name': 'shop' },
      },
      ['shop dev'],
    ],
    [
      '2,000 components',
      { selection: { entityRefs: [...others(1999), 'component:shop'] } },
      ['shop dev', 'shop prod'],
    ],
  ])('freezes and wakes what its preview shows: %s', async (_, scope, hit) => {
    const { api, ids, freeze } = await setUp();
    await api
      .call('post', '/environments')
      .send({ name: 'live', owns: { targets: ['prod'] } })
      .expect(201);
    await api.settle();

    const answer = await api.call('post', PREVIEW).send(scope);
    expectResponse(answer, operations.previewFreeze, 200);
    const { items }: FreezePreview = answer.body;
    expect(
      items.flatMap(({ name, stages }) =>
        stages.map(item => `${name} ${item}`),
      ),
    ).toEqual(hit);

    await freeze(scope);
    expect((await api.store.duePipelines(api.state.now, 10)).sort()).toEqual(
      items.map(({ id }) => id).sort(),
    );
    const frozen: string[] = [];
    for (const [name, id] of Object.entries(ids)) {
      const { body, text } = await api.call('get', `/pipelines/${id}/board`);
      const { stages }: Board = body;
      frozen.push(
        ...stages
          .filter(stage => stage.freezes.length > 0)
          .map(stage => `${name} ${stage.name}`),
      );
      // The selection may name components that are hidden from the reader.
      expect(text).not.toContain('entityRefs');
    }
    expect(frozen).toEqual(hit);
  });

  it('names a stage that it skips for lack of an environment, as does the matrix', async () => {
    const { api } = await setUp();
    const stages = ['dev', 'prod'].map(name => ({
      ...declared(name, []),
      targets: [],
    }));
    const entity = component('cart', 'group:default/web');
    await api.declare('cart', entity, { stages });
    await api
      .call('post', '/environments')
      .send({ name: 'live', owns: { targets: ['prod'] } })
      .expect(201);
    await api.settle();

    for (const scope of [
      { environments: ['live'] },
      { selection: { environments: ['live'], entityRefs: ['component:cart'] } },
    ]) {
      const { body } = await api.call('post', PREVIEW).send(scope);
      expect(body.skipped).toEqual([
        { entityRef: 'component:default/cart', stage: 'prod' },
      ]);
    }
    const { items }: MatrixPage = (await api.call('get', '/fleet/matrix')).body;
    expect(
      items.flatMap(({ name, cells }) =>
        cells
          .flatMap(cell => cell.stages)
          .flatMap(stage =>
            stage.noEnvironment ? `${name} ${stage.name}` : [],
          ),
      ),
    ).toEqual(['cart prod']);
  });

  it('previews hidden entities like unknown ones', async () => {
    const { api } = await setUp();
    const entityRefs = ['cart', 'pay', 'none'].map(
      name => `component:default/${name}`,
    );
    const { body } = await api
      .call('post', PREVIEW, BEN)
      .send({ selection: { entityRefs } });
    expect(body).toMatchObject({
      pipelines: 1,
      stages: 1,
      environments: ['dev'],
      missed: entityRefs.slice(1),
    });
  });

  it('rejects an invalid selection', async () => {
    const { api } = await setUp();
    for (const [selection, message] of [
      [{ entityRefs: [] }, 'must not be empty'],
      [{ owners: ['web'] }, 'must be an entity reference'],
      [{ entityRefs: others(2001) }, '2000'],
    ]) {
      const { body } = await api
        .call('post', PREVIEW)
        .send({ selection })
        .expect(400);
      expect(body.error.message).toContain(message);
    }
  });
});
