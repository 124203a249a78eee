import { Policy } from '../../model';
import { rulesFor } from './rules';

function rulesOfRenamed(
  ofFormerName: Partial<Policy>,
  ofNewName: Partial<Policy> = {},
) {
  const all = {
    name: 'all',
    stages: ['*'],
    labels: {},
    gates: [],
    autoPromotion: true,
    autoRollback: true,
    overwriteOutsideChanges: true,
  } as unknown as Policy;
  return rulesFor({
    policies: [
      { ...all, name: 'prod', stages: ['prod*'], ...ofFormerName },
      { ...all, ...ofNewName },
    ],
    freezes: [],
    entity: {},
    stage: { name: 'live', labels: {}, formerNames: ['prod'] },
  });
}

describe('the policies of a renamed stage', () => {
  it('enable what they enable under every name', () => {
    expect(rulesOfRenamed({})).toMatchObject({
      autoPromotion: { enabled: true, overwriteOutsideChanges: true },
      autoRollback: { enabled: true },
    });
  });

  it('roll back only on failures that count under every name', () => {
    const rollbackOf = (
      former?: Policy['rollbackOn'],
      current?: Policy['rollbackOn'],
    ) =>
      rulesOfRenamed({ rollbackOn: former }, { rollbackOn: current })
        .autoRollback;

    expect(rollbackOf()).not.toHaveProperty('triggers');
    expect(rollbackOf(['health']).triggers).toEqual(['health']);
    expect(rollbackOf(undefined, ['health']).triggers).toEqual(['health']);
    expect(
      rollbackOf(['health', 'steps'], ['deployment', 'health']).triggers,
    ).toEqual(['health']);
    expect(rollbackOf(['steps'], ['health']).enabled).toBe(false);
  });

  it('allow an idle upstream only if they do under every name', () => {
    const allows = { allowIdleUpstream: true };
    expect(
      [
        rulesOfRenamed(allows, allows),
        rulesOfRenamed(allows),
        rulesOfRenamed({}, allows),
      ].map(it => it.autoPromotion.allowIdleUpstream),
    ).toEqual([true, undefined, undefined]);
  });

  it('keep the limits of its former name', () => {
    const { autoPromotion, autoRollback } = rulesOfRenamed({
      maxAutoChange: 'patch',
      overwriteOutsideChanges: false,
      autoRollback: false,
    });
    expect(autoPromotion).toEqual({
      enabled: true,
      policy: 'prod',
      maxAutoChange: 'patch',
    });
    expect(autoRollback).toEqual({ enabled: false, policy: 'prod' });
  });
});
