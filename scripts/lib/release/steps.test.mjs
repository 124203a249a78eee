import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runSteps } from './steps.mjs';

test('numbers the steps, and prints the elapsed time during a long one', async t => {
  t.mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const lines = [];
  const wait = () => t.mock.timers.tick(15_000);

  await runSteps(
    [
      { title: 'Building', run: () => [wait(), wait()] },
      { title: 'Packing', run: () => {} },
    ],
    line => lines.push(line),
  );
  wait();

  assert.deepEqual(lines, [
    '[1/2] Building',
    '[1/2] Still running (15 s)',
    '[1/2] Still running (30 s)',
    '[2/2] Packing',
  ]);
});
