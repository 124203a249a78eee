import { toEntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';
import { toForm, toRollout } from './rolloutForm';

describe('rollout form', () => {
  const form = { ...toForm({ version: 1 }), version: 2 };

  it('preserves a filter that it cannot represent', () => {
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

  it('makes a version for all components the default', () => {
    expect(toRollout(form)).toEqual({ version: 2 });
  });

  it('matches any of the given tags', () => {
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

  it.each(['', '101', '-1', 'half'])('rejects the share %j', share => {
    expect(toRollout({ ...form, share })).toBeUndefined();
  });
});
