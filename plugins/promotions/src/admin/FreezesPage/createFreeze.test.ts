import { NAME_PATTERN } from '@promotions/backstage-plugin-promotions-common/internal';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { createFreeze } from './createFreeze';

const now = new Date('2026-12-01T12:00:00.000Z');

const create = (api: FakePromotionsApi, title: string) =>
  createFreeze(api, { title, reason: 'Audit', windows: [{}] }, now);

describe('createFreeze', () => {
  it.each([
    ['Year end', 'year-end'],
    ['Clôture (Q4)!', 'cloture-q4'],
    ['年末', 'freeze'],
    [`${'a'.repeat(62)} b`, 'a'.repeat(62)],
  ])('derives unique names from the title %s', async (title, name) => {
    const api = new FakePromotionsApi();
    expect(await create(api, title)).toMatchObject({ title, name });
    const second = await create(api, title);
    expect(second.title).toBe(title);
    expect(second.name).toMatch(NAME_PATTERN);
    expect(second.name).not.toBe(name);
  });

  it('defaults to starting now without an end', async () => {
    const { windows } = await create(new FakePromotionsApi(), 'Audit');
    expect(windows).toEqual([{ from: now.toISOString() }]);
  });
});
