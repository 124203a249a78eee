import { aSnapshot } from '@promotions/testkit/snapshots';
import { Promotion } from '../../model';
import { hasApprovalExpired, isSelfApproval, requesterOf } from './approvals';

const at = '2026-01-10T12:00:00.000Z';
const later = (ms: number) => new Date(Date.parse(at) + ms);

describe('approvals', () => {
  it.each([
    [999, false],
    [1000, true],
  ])(
    'with a 1 s expiry, checked after %s ms, are expired: %s',
    (ms, expired) => {
      const gate = { expiresAfter: 1000 };
      expect(
        hasApprovalExpired(gate, { decision: 'approve', at }, later(ms)),
      ).toBe(expired);
    },
  );

  it('never expire without expiresAfter, and rejections never expire', () => {
    const now = later(Number.MAX_SAFE_INTEGER / 1e4);
    expect(hasApprovalExpired({}, { decision: 'approve', at }, now)).toBe(
      false,
    );
    expect(
      hasApprovalExpired(
        { expiresAfter: 1 },
        { decision: 'reject', at },
        later(2),
      ),
    ).toBe(false);
  });

  it.each<[string, string | undefined, boolean, 'approve' | 'reject', boolean]>(
    [
      ['user:default/ada', 'user:default/ada', true, 'approve', true],
      ['user:default/ada', 'User:default/Ada', true, 'approve', true],
      ['user:default/ada', 'user:default/rita', true, 'approve', false],
      ['user:default/ada', undefined, true, 'approve', false],
      ['user:default/ada', 'user:default/ada', false, 'approve', false],
      ['user:default/ada', 'user:default/ada', true, 'reject', false],
    ],
  )(
    'by %s, requested by %s (prevented: %s, decision: %s) are self-approvals: %s',
    (by, requestedBy, preventSelfApproval, decision, own) => {
      expect(
        isSelfApproval({ preventSelfApproval }, { by, decision }, requestedBy),
      ).toBe(own);
    },
  );
});

describe('requesterOf', () => {
  const promotion = (phase: Promotion['phase'], requestedBy: string) =>
    ({ stage: 'prod', freight: ['f1'], phase, requestedBy }) as Promotion;

  it.each<[Promotion['phase'], string | undefined]>([
    ['Pending', 'user:default/ada'],
    ['Running', 'user:default/ada'],
    ['Succeeded', undefined],
    ['Aborted', undefined],
  ])('for a %s promotion returns %s', (phase, requester) => {
    const snapshot = aSnapshot([], {
      promotions: [promotion(phase, 'user:default/ada')],
    });
    expect(requesterOf(snapshot, 'prod', 'f1')).toBe(requester);
    expect(requesterOf(snapshot, 'dev', 'f1')).toBeUndefined();
    expect(requesterOf(snapshot, 'prod', 'f2')).toBeUndefined();
  });
});
