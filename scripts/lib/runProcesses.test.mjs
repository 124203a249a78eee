import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

test('passes the arguments unchanged, and stops the others when a process fails', () => {
  const processes = [
    { name: 'waits', args: ['-e', 'setInterval(() => {}, 1000)'] },
    {
      name: 'fails',
      args: ['-e', "console.log('$HOME', process.env.WORD); process.exit(3)"],
    },
  ];
  const script = `
    const { runProcesses } = await import('${import.meta.resolve('./runProcesses.mjs')}');
    process.exit(await runProcesses(${JSON.stringify(processes)}, { WORD: 'shared' }));`;

  const { status, stdout } = spawnSync(
    process.execPath,
    ['--input-type=module', '-e', script],
    { encoding: 'utf8', timeout: 60_000 },
  );

  assert.match(stdout, /^fails \| \$HOME shared$/m);
  assert.equal(status, 1);
});
