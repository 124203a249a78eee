import {
  Board,
  Calendar,
  RuleReach,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { calendarWorld } from '../__testUtils__/calendarWorld';
import { expectResponse } from '../__testUtils__/expectResponse';

const RULES = [
  ['/policies', { name: 'ours', autoPromotion: false }],
  ['/environments', { name: 'ours' }],
  [
    '/freezes',
    {
      name: 'ours',
      reason: 'Audit',
      windows: [{ from: '2099-01-01T00:00:00Z' }],
    },
  ],
] as const;

describeEachDatabase('editing rules', databases => {
  const setUp = async () => calendarWorld(await databases.create());

  it.each(RULES)(
    'accepts only one of two concurrent edits of %s',
    async (path, rule) => {
      const { api } = await setUp();
      const { body: created } = await api.call('post', path).send(rule);
      api.state.now = new Date(api.state.now.getTime() + 1000);
      const field = 'reason' in rule ? 'reason' : 'description';
      const edit = (text: string, expectedUpdatedAt?: string) =>
        api
          .call('put', `${path}/${created.id}`)
          .send({ ...rule, [field]: text, expectedUpdatedAt });

      const responses = await Promise.all(
        ['first', 'second'].map(text => edit(text, created.createdAt)),
      );
      const [won, lost] = responses.sort((a, b) => a.status - b.status);
      expect([won.status, lost.status]).toEqual([200, 409]);
      expect(lost.body.error.errors).toMatchObject([
        { path: 'expectedUpdatedAt' },
      ]);
      const { body: page } = await api.call('get', path);
      expect(page.items).toContainEqual(won.body);
      expect(won.body).not.toHaveProperty('expectedUpdatedAt');

      await edit('reloaded', won.body.updatedAt).expect(200);
      await edit('unconditional').expect(200);
    },
  );

  it.each(RULES)('reports the invalid field of %s', async (path, rule) => {
    const { api } = await setUp();
    const create = (changes: object) =>
      api.call('post', path).send({ ...rule, ...changes });
    const invalid = await create({ name: 'Year end' }).expect(400);
    await create({ expectedUpdatedAt: '2026-01-01T00:00:00Z' }).expect(400);
    await create({}).expect(201);
    const duplicate = await create({}).expect(409);
    for (const { body } of [invalid, duplicate]) {
      expect(body.error.errors).toMatchObject([{ path: 'name' }]);
    }
  });

  it.each([
    ['prod', ['cart prod', 'pay prod', 'shop prod']],
    // Unlike those of a freeze, the stages of a policy are not normalized.
    ['PROD', []],
  ])('previews a policy for the stage %s', async (stage, expected) => {
    const { api } = await setUp();
    const response = await api
      .call('post', '/fleet/policy-preview')
      .send({ stages: [stage] });
    expectResponse(response, operations.previewPolicy, 200);
    const { items }: RuleReach = response.body;
    expect(items.map(({ name, stages }) => `${name} ${stages}`)).toEqual(
      expected,
    );
  });

  it('shows the title of a freeze on the board, timeline and calendar', async () => {
    const { api, ids, freeze } = await setUp();
    await freeze({ title: '年末' });
    const get = async (path: string) => (await api.call('get', path)).body;

    const board: Board = await get(`/pipelines/${ids.shop}/board`);
    expect(board.stages[0].freezes).toMatchObject([{ title: '年末' }]);
    const timeline = await get(`/pipelines/${ids.shop}/timeline`);
    expect(timeline.items[0].message).toMatch(/^The freeze "年末" now applies/);
    const { rules }: Calendar = await get('/fleet/calendar');
    expect(rules).toContainEqual(expect.objectContaining({ title: '年末' }));
  });
});
