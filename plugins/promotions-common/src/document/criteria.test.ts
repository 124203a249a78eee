import { document, errorsOf } from '@promotions/testkit/snapshots';

const GIT =
  "subscriptions: [{ git: { url: 'https://git.example.com/a.git' } }]";

const errors = (origin: string) =>
  errorsOf(
    document(`origins: [{ name: app, ${origin} }]\nstages: [{ name: dev }]`),
  );

describe('the criteria of an origin', () => {
  it('can read the artifacts', () => {
    expect(errors(`${GIT}, criteria: "freight.commits.a.tag != ''"`)).toEqual(
      [],
    );
  });

  it.each([
    [`${GIT}, criteria: 'freight.images.a.tag =='`, /criteria/],
    [`${GIT}, criteria: 'images.a.tag == 1'`, /Unknown variable 'images'/],
    [`${GIT}, criteria: 'freight.alias == 1'`, /alias/],
    [`criteria: 'true'`, /Add `subscriptions`/],
    [`${GIT}, creation: Manual, criteria: 'true'`, /creation: Manual/],
  ])('refuse %s', (origin, message) => {
    expect(errors(origin)).toEqual([expect.stringMatching(message)]);
  });
});
