import { existsSync } from 'node:fs';
import { createChartWork } from '../__testUtils__/ChartWork';

const work = createChartWork();

// Does not end for hours, and takes no memory.
const ENDLESS = `{{ range until 10000 }}{{ range until 10000 }}{{ range until 10000 }}{{ end }}{{ end }}{{ end }}`;

describe('Helm', () => {
  it('is killed when its step is aborted', async () => {
    work.chart({ 'templates/x.yaml': ENDLESS });
    const controller = new AbortController();
    const running = work.run({}, { signal: controller.signal });
    // From then on it renders, or is about to.
    while (
      !work.left().some(name => existsSync(work.resolve('tmp', name, 'values')))
    ) {
      await new Promise(resolve => setTimeout(resolve, 10));
    }
    controller.abort(new Error('Enough.'));
    await expect(running).rejects.toThrow('Enough.');
    expect(work.left()).toEqual([]);
    expect(work.exists('out')).toBe(false);
  });

  it('is killed when it takes too long, which may be tried again', async () => {
    work.chart({ 'templates/x.yaml': ENDLESS });
    work.use({ timeoutMs: 3_000 });
    await expect(work.run()).rejects.toMatchObject({
      name: 'Error',
      message:
        'Helm timed out after 3 seconds. Check the chart, or ask an administrator to raise promotions.helm.timeout.',
    });
    expect(work.left()).toEqual([]);
  });

  it('is killed when it writes more than is read', async () => {
    work.chart({
      'templates/x.yaml': 'kind: X\ndata: {{ repeat 17000000 "x" }}\n',
    });
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining('Helm wrote more than 16 MiB'),
    });
    expect(work.exists('out')).toBe(false);
  });
});
