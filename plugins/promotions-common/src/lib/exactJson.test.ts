import { parseExactJson } from './exactJson';

it.each([
  '-0',
  '1.20',
  '1e300',
  '9007199254740992',
  '10000000000000000000',
  '1712345678.123456',
  '0.30000000000000004',
  '0.10000000000000001',
  '0.50000000000000000000',
  '1.2345678901234566E-7',
])('keeps %s a number', literal => {
  expect(parseExactJson(`["1234567890123456", ${literal}]`)).toEqual([
    '1234567890123456',
    Number(literal),
  ]);
});

it.each([
  '9007199254740993',
  '-1357924680135792469',
  // A double has this value, but is printed as …400.
  '1357924680135792384',
  '1712345678.123456789',
  '1.2345678901234567891e5',
  '1e400',
  '1e-400',
])('returns %s as text', literal => {
  expect(parseExactJson(literal)).toBe(literal);
  expect(
    [`[${literal}]`, `[${literal},1]`, `{"a":${literal}}`, `[${literal}\n]`]
      .map(text => parseExactJson(text))
      .map(parsed => Object.values(parsed as object)[0]),
  ).toEqual([literal, literal, literal, literal]);
});
