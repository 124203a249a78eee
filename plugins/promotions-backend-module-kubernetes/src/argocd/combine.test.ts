import { combine, Match } from './combine';

const region = (revision: string, tag: string): Match => ({
  origin: 'gitops',
  report: {
    status: 'True',
    reason: 'Healthy',
    deployment: {
      place: 'main/argocd/shop',
      phase: 'Succeeded',
      revisions: [revision],
      givenImages: [`shop:${tag}`],
    },
  },
});

it('lists the images of all matches of an external stage while they differ', () => {
  const { deployment } = combine([region('b', '1.1.0'), region('a', '1.0.0')]);
  expect(deployment).toMatchObject({
    revisions: [],
    givenImages: ['shop:1.1.0', 'shop:1.0.0'],
  });
});
