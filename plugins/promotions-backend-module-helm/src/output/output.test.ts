import { createChartWorkspace } from '../__testUtils__/chartWorkspace';
import { readTree } from '../__testUtils__/runProgram';

const work = createChartWorkspace();

/** Simulates Helm with a script that prints the manifests. */
function renderAs(outLayout: string | undefined, manifests: string) {
  work.write('manifests', manifests);
  work.script(
    `case "$1" in version) echo v4.0.0;; *) cat ${work.path(
      'manifests',
    )};; esac`,
  );
  return work.run({ outPath: 'out', outLayout });
}

describe('output directories', () => {
  it('are not written without outLayout', async () => {
    await renderAs(undefined, 'kind: A\n');
    expect(work.read('out')).toBe('kind: A\n');
    await expect(renderAs('flat', '')).rejects.toThrow("'out' is a file");
  });

  it('name a resource whose indentation Kubernetes accepts and YAML 1.2 does not', async () => {
    const job =
      'kind: Job\nmetadata: { name: a }\nspec:\n  args: [\n    b\n  ]\n';
    await renderAs('flat', job);
    expect(readTree(work.path('out'))).toEqual({ 'job-a.yaml': job });
  });

  it('get a safe name for every resource, and lose none', async () => {
    const route =
      'apiVersion: example.com/v1\nkind: Route\nmetadata: { name: a, namespace: b }\n';
    const odd = 'kind: Role\nmetadata: { name: ../x }\n';
    const all = ['', route, '# empty\n', odd, odd, 'a: 1\n'].join('---\n');
    expect((await renderAs('flat', all)).output).toEqual({
      changed: true,
      files: ['out'],
    });
    expect(readTree(work.path('out'))).toEqual({
      'example_com-route-b-a.yaml': route,
      'role-.._x.yaml': `${odd}---\n${odd}`,
      'resource.yaml': 'a: 1\n',
    });
    expect((await renderAs('flat', all)).output?.changed).toBe(false);
    await expect(renderAs(undefined, all)).rejects.toThrow('Set `outLayout`');
  });

  it.each([
    ['../x.yaml', "contains '..'"],
    ['.git/config', 'inside a .git directory'],
  ])('cannot be left through the source %s', async (source, message) => {
    const all = ['a.yaml', source].map(
      name => `---\n# Source: app/${name}\na: 1\n`,
    );
    await expect(renderAs('helm', all.join(''))).rejects.toThrow(message);
    expect(work.exists('out')).toBe(false);
  });

  it('keep a resource that starts on the line of its separator', async () => {
    await renderAs('flat', 'kind: A\n--- { kind: B }\n');
    expect(Object.values(readTree(work.path('out'))).join()).toContain(
      'kind: B',
    );
  });
});
