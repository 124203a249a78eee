import { isNews } from './observations';

const AT = '2026-01-01T00:00:00.000Z';

it.each([
  ['Succeeded', false],
  ['Started', false],
  ['Failed', true],
] as const)(
  'after %s, another start of the revision is news: %s',
  (phase, expected) => {
    const seen = { revision: '1.0.0', phase: 'Started' as const };
    const stored = { revision: '1.0.0', phase, at: AT, receivedAt: AT };
    expect(isNews(seen, [seen], stored)).toBe(expected);
  },
);
