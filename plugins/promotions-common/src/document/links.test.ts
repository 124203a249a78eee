import { stages, errorsOf } from '@promotions/testkit/snapshots';

const links = (url: string, title = 'Logs') =>
  `links: [${JSON.stringify({ title, url })}]`;

const inStage = (url: string, title?: string) =>
  errorsOf(stages(`- { name: dev, ${links(url, title)} }`));

const inTarget = (url: string) =>
  errorsOf(stages(`- { name: dev, targets: [{ name: eu, ${links(url)} }] }`));

describe('the links of a document', () => {
  it.each([
    'http://localhost:3000',
    'https://${{ stage.name }}.example.com/logs?v=${{ freight.version }}',
    "${{ entity.metadata.annotations['example.com/dashboard'] }}",
  ])('can have the URL %s', url => {
    expect([...inStage(url), ...inTarget(url)]).toEqual([]);
  });

  it.each([
    ['mailto:ops@example.com', '`http` or `https`'],
    ['/catalog', '`http` or `https`'],
    ['https://${{ freight.alias }}.example.com', 'only after the host'],
    ['https://example.com/${{ secrets.token }}', "Unknown variable 'secrets'"],
    ['https://example.com/${{ freight.verison }}', 'verison'],
    ['https://example.com/${{ stage.name', 'no closing'],
  ])('cannot have the URL %s', (url, message) => {
    expect([...inStage(url), ...inTarget(url)]).toEqual([
      expect.stringContaining(message),
      expect.stringContaining(message),
    ]);
  });

  it('can read `target` only in a target', () => {
    const url = 'https://example.com/${{ target.name }}';
    expect(inTarget(url)).toEqual([]);
    expect(inStage(url)).toEqual([
      expect.stringMatching(/links\[0\]\.url .*Unknown variable 'target'/),
    ]);
  });

  it('have no expressions in their titles', () => {
    expect(inStage('https://example.com', '${{ stage.name }}')).toEqual([
      expect.stringContaining('A title cannot contain'),
    ]);
  });
});
