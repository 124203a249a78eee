import { documentsOf } from './fieldValues';

describe('documentsOf', () => {
  it('parses an invalid file once, and names each path in its error', async () => {
    const file = { hash: 'invalid', text: 'a: b: c' };
    const errorAt = (path: string) =>
      documentsOf(path, file).catch(error => error);
    const [first, second] = [await errorAt('a.yaml'), await errorAt('b.yaml')];

    expect(first.message).toMatch(/^a\.yaml: Invalid YAML/);
    expect(second.message).toMatch(/^b\.yaml: Invalid YAML/);
    expect(second.cause).toBe(first.cause);
  });
});
