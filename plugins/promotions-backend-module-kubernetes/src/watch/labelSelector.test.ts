import { matchesLabels, parseSelector } from './labelSelector';

it.each([
  ['app=shop, tier==web', true],
  ['app=shop,tier!=web', false],
  ['region!=eu,region notin (eu),!region', true],
  ['tier in (api, web),app', true],
  ['tier notin (api,web)', false],
  ['empty=', true],
  ['region=', false],
  ['constructor', false],
])('evaluates %s', (selector, expected) => {
  const labels = { app: 'shop', tier: 'web', empty: '' };

  expect(matchesLabels(selector, labels)).toBe(expected);
});

it.each(['', 'app=shop,', 'app: shop', 'app in shop', 'app=(a,b)'])(
  'refuses "%s"',
  selector => {
    expect(parseSelector(selector)).toBeUndefined();
  },
);
