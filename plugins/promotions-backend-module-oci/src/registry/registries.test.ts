import { challenge } from '../__testUtils__/Front';
import { createWorld } from '../__testUtils__/World';

const world = createWorld({ registry: false });
const { front, stranger } = world;
const subscribe = (path = 'acme/app') => world.subscribe('image', path);

it('reaches no repository, token service or local storage without a grant', async () => {
  await expect(subscribe('others/app')()).rejects.toThrow(
    'may not reach the repository',
  );
  expect(front.asked).toEqual([]);
  front.plays = () => challenge(`Bearer realm="${stranger.url}/token"`);
  await expect(subscribe()()).rejects.toThrow('may not reach the host');
  front.plays = () => ({ status: 307, headers: { location: stranger.url } });
  await expect(subscribe()()).rejects.toThrow('The registry redirects there');
  expect(stranger.asked).toEqual([]);
});
