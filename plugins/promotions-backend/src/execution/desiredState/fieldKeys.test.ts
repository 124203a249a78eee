import { withActualEntry, withItemNames } from './fieldKeys';

describe('withItemNames', () => {
  it.each<[object, string]>([
    [{ name: 'shop', app: 'web' }, 'name=shop'],
    [{ app: 'shop' }, 'app=shop'],
    [{ id: 7 }, 'id=7'],
    [{ repository: 'acme/shop' }, 'repository=acme/shop'],
    [{ name: 'api', chart: 'shop' }, 'chart=shop'],
    [{ name: 'api' }, '1'],
    [{ id: 'shop-2.0.0' }, '1'],
  ])('selects %j by %s', (item, segment) => {
    const services = [{ name: 'api' }, { ...item, tag: '2.0.0' }];
    expect(withItemNames({ services }, ['services', '1', 'tag'])).toEqual([
      'services',
      segment,
      'tag',
    ]);
  });
});

describe('withActualEntry', () => {
  it.each([
    ['mirror/shop/api', '2.0.0', 'mirror/shop/api'],
    ['billing/api', '7.1.0', 'shop/api'],
  ])('among %s:%s selects %s', (name, newTag, selected) => {
    const root = { images: [{ name, newTag }] };
    expect(withActualEntry(root, ['images', 'name=shop/api'], '2.0.0')).toEqual(
      ['images', `name=${selected}`],
    );
  });
});
