import { Requirement } from '../../model';
import { labeledRequirementMessage } from './whyNot';

describe('labeledRequirementMessage', () => {
  it.each<[Requirement['kind'], string]>([
    ['origin', 'Not now.'],
    ['rejected', 'Not now.'],
    ['upstream', 'Not now.'],
    ['soak', 'Not now.'],
    ['window', 'office: Not now.'],
    ['freeze', 'Not now.'],
  ])('formats a %s requirement as %s', (kind, expected) => {
    expect(
      labeledRequirementMessage({
        id: 'office',
        kind,
        status: 'Unmet',
        message: 'Not now.',
      }),
    ).toBe(expected);
  });
});
