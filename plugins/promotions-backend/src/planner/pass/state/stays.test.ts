import {
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { moveFreight, recordEvidence } from './stays';

const empty = aSnapshot([aStage('dev'), aStage('staging')], {
  freight: [someFreight('f1'), someFreight('f2')],
});
const verify = (
  from: typeof empty,
  freight: string,
  stage: string,
  unproven?: boolean,
) =>
  moveFreight(from, {
    verified: [
      {
        stage,
        freight,
        at: minutesAgo(1),
        evidenceGap: unproven ? 'idle' : undefined,
      },
    ],
  });
const listUnproven = ({ freight }: typeof empty) =>
  freight.flatMap(({ id, status }) =>
    Object.entries(status.verifiedIn).flatMap(([stage, it]) =>
      'unproven' in it ? `${id} ${stage}` : [],
    ),
  );

describe('an unproven verification', () => {
  it('is only set by the first verification, and outlasts a later one', () => {
    const unproven = verify(empty, 'f1', 'dev', true);
    expect(listUnproven(verify(unproven, 'f1', 'dev'))).toEqual(['f1 dev']);
    const proven = verify(empty, 'f1', 'dev');
    expect(listUnproven(verify(proven, 'f1', 'dev', true))).toEqual([]);
  });

  it('is cleared in one stage, for one freight', () => {
    const first = verify(
      verify(empty, 'f1', 'dev', true),
      'f1',
      'staging',
      true,
    );
    const evidence = { stage: 'dev', freight: ['f1'] };
    const proven = recordEvidence(verify(first, 'f2', 'dev', true), evidence);
    expect(listUnproven(proven)).toEqual(['f1 staging', 'f2 dev']);
    expect(recordEvidence(proven, evidence)).toBe(proven);
    expect(recordEvidence(proven, { ...evidence, gap: 'oldPods' })).toBe(
      proven,
    );
  });
});
