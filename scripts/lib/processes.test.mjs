import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { describeDemo } from './processes.mjs';

test('opens the data of an earlier demo with its components', t => {
  const data = mkdtempSync(join(tmpdir(), 'demo-'));
  t.after(() => rmSync(data, { recursive: true }));
  const { processes } = describeDemo({ PROMOTIONS_DATA: data });
  const backend = processes.find(({ name }) => name === 'backend');
  const lastConfig = () => backend.args.at(-1);

  assert.match(lastConfig(), /app-config\.demo\.yaml$/);
  mkdirSync(join(data, 'git/receipts.git'), { recursive: true });
  assert.match(lastConfig(), /earlier.app-config\.yaml$/);
});
