import { existsSync } from 'node:fs';
import { createChartWorkspace } from '../__testUtils__/chartWorkspace';

const work = createChartWorkspace();

// Runs for hours without using memory.
const ENDLESS = `{{ range until 10000 }}{{ range until 10000 }}{{ range until 10000 }}{{ end }}{{ end }}{{ end }}`;

describe('Helm', () => {
  it('is killed when its step is aborted', async () => {
    work.chart({ 'templates/x.yaml': ENDLESS });
    const controller = new AbortController();
    const running = work.run({}, { signal: controller.signal });
    // Wait until Helm is rendering or about to.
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

  it('is killed on timeout, with a retryable error', async () => {
    work.chart({ 'templates/x.yaml': ENDLESS });
    work.use({ timeoutMs: 3_000 });
    await expect(work.run()).rejects.toMatchObject({
      name: 'Error',
      message:
        'Helm timed out after 3 seconds. Check the chart, or ask an administrator to raise promotions.helm.timeout.',
    });
    expect(work.left()).toEqual([]);
  });

  it('is killed when it exceeds the output limit', async () => {
    work.chart({
      'templates/x.yaml': 'kind: X\ndata: {{ repeat 17000000 "x" }}\n',
    });
    await expect(work.run()).rejects.toMatchObject({
      name: 'TerminalError',
      message: expect.stringContaining(
        'Helm output exceeds the limit of 16 MiB',
      ),
    });
    expect(work.exists('out')).toBe(false);
  });
});
