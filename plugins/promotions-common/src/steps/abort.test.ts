import { abortedBy } from './abort';

describe('abortedBy', () => {
  it.each([
    ['user:default/rita', 'Aborted by rita.'],
    ['promotions', 'Aborted by promotions.'],
  ])('names the actor: %s', (actor, told) => {
    expect(abortedBy(actor)).toBe(told);
  });
});
