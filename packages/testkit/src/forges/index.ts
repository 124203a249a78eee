export * from './grantedCall';
export * from './pullRequestContract';
export * from '../git/bareRepository';
