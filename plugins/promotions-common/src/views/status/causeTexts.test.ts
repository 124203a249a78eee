import { Requirement } from '../../model';
import { requirementAction } from './causeTexts';

describe('requirementAction', () => {
  it('does not advise requesting an approval that cannot be met', () => {
    const requirement = {
      id: 'release',
      kind: 'approval',
      status: 'Waiting',
      approval: { unattainable: true },
    } as Requirement;
    expect(requirementAction(requirement, 'prod')).toBe(
      'The requirement release of prod needs more approvers, a requester who is not one of them, or an override.',
    );
  });
});
