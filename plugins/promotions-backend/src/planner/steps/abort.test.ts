import { abortedBy } from './abort';

describe('abortedBy', () => {
  it.each([
    ['user:default/rita', 'Aborted by rita.'],
    ['promotions', 'Aborted by promotions.'],
  ])('names the actor: %s', (actor, expected) => {
    expect(abortedBy(actor)).toBe(expected);
  });
});
