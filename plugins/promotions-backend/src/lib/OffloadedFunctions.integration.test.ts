import { execFile } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { offloaded } from './__testUtils__/offloaded';

const limit = { timeoutMs: 600_000 };
const threadId = () => offloaded.run('threadId', null, limit);

describe('OffloadedFunctions', () => {
  it('reuses its worker, also after a function has thrown', async () => {
    const id = await threadId();
    expect(id).not.toBe(0);
    await expect(offloaded.run('fail', true, limit)).rejects.toMatchObject({
      message: 'Invalid',
      terminal: true,
    });
    await expect(offloaded.run('fail', false, limit)).rejects.toThrow(
      TypeError,
    );
    expect(await threadId()).toBe(id);
  });

  it('stops an aborted call, and runs the queued ones', async () => {
    const id = await threadId();
    const started = new Int32Array(new SharedArrayBuffer(4));
    const [first, second] = [new AbortController(), new AbortController()];
    const running = offloaded.run('block', started, {
      ...limit,
      signal: first.signal,
    });
    const queued = offloaded.run('block', started, {
      ...limit,
      signal: second.signal,
    });
    const next = threadId();
    while (Atomics.load(started, 0) === 0) {
      await setTimeout(5);
    }
    second.abort(new Error('Second'));
    await expect(queued).rejects.toThrow('Second');
    first.abort(new Error('First'));
    await expect(running).rejects.toThrow('First');
    expect(await next).not.toBe(id);
  });

  it('stops a call at its time limit, and runs the queued ones', async () => {
    const started = new Int32Array(new SharedArrayBuffer(4));
    const blocked = offloaded.run('block', started, { timeoutMs: 10 });
    const next = threadId();
    await expect(blocked).rejects.toMatchObject({
      message: expect.stringContaining('more than 0.01 seconds'),
      terminal: true,
    });
    expect(await next).not.toBe(0);
  });

  it('replaces a worker that has crashed', async () => {
    await expect(offloaded.run('exit', 3, limit)).rejects.toThrow('(exit: 3)');
    expect(await threadId()).not.toBe(0);
  });

  it("limits memory, and lets the process exit under Backstage's loader", async () => {
    const loader = '@backstage/cli/config/nodeTransform.cjs';
    const script = `
      const { offloaded } = require('./__testUtils__/offloaded');
      const limit = { timeoutMs: 600_000 };
      offloaded.run('exhaustMemory', null, limit).catch(async error => {
        await offloaded.run('threadId', null, limit);
        console.log(error.terminal, error.message);
      });`;
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--require', loader, '--eval', script],
      { cwd: __dirname, env: { ...process.env, NODE_OPTIONS: '' } },
    );
    expect(stdout).toMatch(/true.* more than 96 MiB of memory/);
  });
});
