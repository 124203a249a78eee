import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import config from './config';

it('gives a unit test 30 seconds', () => {
  expect(config.testTimeout).toBe(30_000);
});

it('puts the temporary folder behind a symbolic link, as macOS does', () => {
  expect(realpathSync(tmpdir())).not.toBe(tmpdir());
});
