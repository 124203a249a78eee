import { toEntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';
import { entityFilter, locationIn, ON_DISK } from './entities';

function selects(repository: string, location: string) {
  const shop = { namespace: 'default', name: 'shop' };
  const locations = [ON_DISK, locationIn(repository)];
  const annotations = { 'backstage.io/managed-by-location': location };
  return toEntityFilter(
    entityFilter({ kind: 'Component', ...shop, locations }),
  )({ kind: 'Component', metadata: { ...shop, annotations } });
}

it.each([
  [
    'https://github.com/a/shop.git',
    'https://github.com/a/shop/tree/main/c.yaml',
  ],
  [
    'https://gitlab.com/a/b/shop/',
    'https://gitlab.com/a/b/shop/-/blob/main/c.yaml',
  ],
  [
    'https://dev.azure.com/a/b/_git/shop',
    'https://dev.azure.com/a/b/_git/shop?path=/c.yaml',
  ],
  [
    'https://example.com/scm/a/shop.git',
    'https://example.com/projects/A/repos/shop/browse/c.yaml',
  ],
])(
  'selects only a component that is registered from %s',
  (repository, file) => {
    expect(selects(repository, `url:${file}`)).toBe(true);
    expect(selects(repository, 'file:/app/c.yaml')).toBe(true);
    expect(selects(repository, `url:${file.replace('shop', 'shop2')}`)).toBe(
      false,
    );
  },
);
