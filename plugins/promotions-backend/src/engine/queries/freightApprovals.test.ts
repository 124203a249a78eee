import {
  Approval,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { freight } from '@promotions/testkit/fixtures';
import { withApprovals } from './freightApprovals';

const [first, second] = [1, 2].map((n): FreightWithStatus => ({
  ...freight(n),
  status: { currentlyIn: {}, verifiedIn: {}, clearedFor: {}, rejections: [] },
}));

const approval = (about: string, by: string): Approval => ({
  stage: 'prod',
  freight: about,
  gate: 'release',
  by,
  decision: 'approve',
  at: '2026-11-21T12:00:00.000Z',
});

describe('withApprovals', () => {
  it('adds to each freight only its own approvals', () => {
    const approvals = ['user:default/ada', 'user:default/bob'].map(by =>
      approval(first.id, by),
    );
    const [approved, untouched] = withApprovals(
      [first, second],
      [...approvals, approval('elsewhere', 'user:default/eve')],
    );
    expect(approved.status.approvals).toEqual(approvals);
    expect(untouched).toBe(second);
    expect(first.status).not.toHaveProperty('approvals');
  });
});
