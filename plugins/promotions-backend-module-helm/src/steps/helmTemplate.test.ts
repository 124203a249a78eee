import { createChartWorkspace } from '../__testUtils__/chartWorkspace';

const work = createChartWorkspace();

describe('helm-template', () => {
  it.each([
    ['nothing', "Directory 'nothing' not found"],
    ['outside', "Chart.yaml not found in 'outside'"],
    ['charts/app/Chart.yaml', "Directory 'charts/app/Chart.yaml' not found"],
  ])('does not find a chart at %s', async (path, message) => {
    work.write('outside/x', '');
    await expect(work.run({ path })).rejects.toThrow(message);
  });

  it.each([
    [
      'charts/app/templates/out.yaml',
      "is inside the chart's 'templates' directory",
    ],
    ['charts/app/charts/out.yaml', "is inside the chart's 'charts' directory"],
  ])('does not write to %s: %s', async (outPath, message) => {
    await expect(work.run({ outPath })).rejects.toThrow(message);
  });

  it.each([
    { releaseName: undefined },
    { releaseName: 'App' },
    { releaseName: '-x' },
    { releaseName: 'x'.repeat(54) },
    { namespace: 'a.b' },
    { namespace: '--debug' },
    { kubeVersion: 'latest' },
    { kubeVersion: '1.29,--debug' },
    { apiVersions: ['v1,v2'] },
    { apiVersions: ['-x'] },
    { apiVersions: ['"v1"'] },
    { values: 'a: 1' },
    { postRenderer: './run' },
  ])('rejects %j', config => {
    expect(work.accepts({})).toBe(true);
    expect(work.accepts(config)).toBe(false);
  });
});
