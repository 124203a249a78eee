import { toEntityFilter } from '@promotions/backstage-plugin-promotions-common/engine';
import { toForm, toRollout } from './rolloutForm';

describe('the form of a roll-out', () => {
  const form = { ...toForm({ version: 1 }), version: 2 };

  it('keeps a filter that it cannot show', () => {
    const rollout = {
      version: 1,
      next: {
        version: 2,
        share: 0.5,
        entities: { 'spec.type': { $in: ['a', 'b'] } },
      },
      assign: { $not: { 'spec.type': 'library' } },
    };

    expect(toForm(rollout).only).toEqual({ by: 'type', values: 'a, b' });
    expect(toRollout(toForm(rollout))).toEqual(rollout);
  });

  it('makes a version for everybody the default', () => {
    expect(toRollout(form)).toEqual({ version: 2 });
  });

  it('selects by any of some tags', () => {
    const rollout = toRollout({
      ...form,
      only: { by: 'tag', values: 'go, java' },
    });
    const selects = toEntityFilter(
      rollout?.next?.entities as Parameters<typeof toEntityFilter>[0],
    );

    expect(
      [['web', 'java'], ['web']].map(tags => selects({ metadata: { tags } })),
    ).toEqual([true, false]);
  });

  it.each(['', '101', '-1', 'half'])('takes no share of %j', share => {
    expect(toRollout({ ...form, share })).toBeUndefined();
  });
});
