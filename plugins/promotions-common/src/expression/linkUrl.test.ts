import { renderLinkUrl } from './linkUrl';

const render = (template: string, value: unknown) =>
  renderLinkUrl(template, { freight: { value }, entity: { value } });

it.each([
  ['1.0.0+build', '1.0.0%2Bbuild'],
  ['a/b?c=d&e#f', 'a%2Fb%3Fc%3Dd%26e%23f'],
  ['"><b> @x', '%22%3E%3Cb%3E%20%40x'],
  [7, '7'],
])('encodes the value %j of a version', (value, encoded) => {
  expect(render('https://example.com/${{ freight.value }}/logs', value)).toBe(
    `https://example.com/${encoded}/logs`,
  );
});

it('takes a whole URL from the entity', () => {
  const url = 'https://example.com/d/shop?from=now-1h';
  expect(render('${{ entity.value }}', url)).toBe(url);
});

it.each<[string, unknown, RegExp]>([
  ['${{ freight.value }}', 'https://example.com/', /only after the host/],
  ['https://example.com${{ freight.value }}', '.org', /only after the host/],
  ['https://example.com/a/${{ freight.value }}/b', '..', /not valid in a URL/],
  ['https://example.com/${{ freight.value }}', '\ud800', /not valid in a URL/],
  ['https://example.com/${{ freight.value }}', 'a'.repeat(2000), /at most/],
  ['https://example.com/${{ freight.value }}', ['a'], /text or a number/],
  ['${{ entity.value }}', 'ftp://example.com/', /`http` or `https`/],
  ['${{ entity.value }}', 'https://ada:pw@example.com/', /without credentials/],
  ['https://example.com:${{ entity.value }}', 'web', /not a valid URL/],
])('refuses %s: %#', (template, value, message) => {
  expect(() => render(template, value)).toThrow(message);
});
