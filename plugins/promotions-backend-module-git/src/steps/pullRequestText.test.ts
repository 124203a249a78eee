import { ArtifactChanges } from '@promotions/backstage-plugin-promotions-common';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { commitList, shorten, warningNotices } from './pullRequestText';

const changesOf = (count: number, rest = {}): ArtifactChanges => ({
  artifact: 'app',
  repository: 'https://github.com/acme/orders.git',
  to: 'b'.repeat(40),
  direction: 'forward',
  commits: Array.from({ length: count }, () => ({
    commit: 'a'.repeat(40),
    subject: 'Add a cart',
    author: 'Ada',
    at: '2026-01-02T03:04:05Z',
    url: 'https://example.com/a) @all',
  })),
  more: 0,
  ...rest,
});

describe('commitList', () => {
  it('names reverted commits, and omits a link that could inject markup', () => {
    expect(
      commitList([changesOf(0), changesOf(1, { direction: 'back' })], 1_000),
    ).toBe(
      '\n\n**Reverted commits of acme/orders**\n\n- `aaaaaaa` Add a cart (Ada)',
    );
  });

  it('counts the commits that exceed the limits', () => {
    const many = [changesOf(250, { more: 5 })];
    expect(commitList(many, 60_000)).toMatch(/- 205 more$/);
    expect(commitList(many, 100)).toMatch(/- 253 more$/);
    expect(commitList(many, 0)).toBe('');
  });
});

describe('warningNotices', () => {
  it('lists the objections, without their stages', () => {
    const warnings = [
      { kind: 'withdrawn', message: 'The tag was deleted.' },
      { kind: 'rolledBack', stage: 'vault', reason: 'CVE', message: '' },
    ];
    const context = {
      promotion: { decision: { warnings } },
    } as unknown as StepContext<unknown>;
    expect(warningNotices(context)).toEqual([
      '\n\n**Warning:** The tag was deleted.',
      '\n\n**Warning:** Rolled back in a stage.',
    ]);
  });
});

describe('shorten', () => {
  it.each([
    ['abcd', 'abcd'],
    ['abcde', 'abc…'],
    ['ab😀e', 'ab…'],
  ])('cuts %s to four code units', (text, expected) => {
    expect(shorten(text, 4)).toBe(expected);
  });
});
