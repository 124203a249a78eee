import { Policy } from '../../model';
import { rulesFor } from './rules';

function rulesOfRenamed(ofFormerName: Partial<Policy>) {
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
      all,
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
