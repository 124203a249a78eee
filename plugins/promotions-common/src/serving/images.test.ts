import { someFreight } from '@promotions/testkit/snapshots';
import { identifyImages } from './images';

const freight = ['1.0.0', '1.1.0'].map(tag =>
  someFreight(tag, {
    artifacts: [{ kind: 'image', name: 'shop', repository: 'acme/shop', tag }],
  }),
);
const field = { path: 'values.yaml', key: ['image', 'tag'], image: 'redis' };
const known = { freight, desired: [{ fields: [field] }] };

it.each([
  ['1.1.0', ['redis:1.1.0']],
  ['1.0.0', ['acme/shop:1.0.0', 'redis:1.1.0']],
])('finds %s in %j, if the file names the image redis', (version, images) => {
  expect(identifyImages(known, 'app', images, ['1.1.0'])).toEqual({
    freight: version,
  });
});
