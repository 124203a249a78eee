import fs from 'node:fs';
import path from 'node:path';
import { releases } from './lib/stored';

describe.each(releases())('the records of %s', release => {
  it('are compressed', () => {
    const files = fs.readdirSync(path.join(__dirname, release));

    expect(files).toContain('surface.json.gz');
    expect(files.filter(file => !file.endsWith('.json.gz'))).toEqual([]);
  });
});
