import fs from 'node:fs';
import { FINDING_KINDS } from '@promotions/backstage-plugin-promotions-common/internal';
import { extractFindingHelp, HELP_FILE } from './reference/findingHelp';

const shipped: ReturnType<typeof extractFindingHelp> = JSON.parse(
  fs.readFileSync(HELP_FILE, 'utf8'),
);

describe('the help of a stage', () => {
  it('is the text of the manual, as `yarn docs:reference` extracts it', () => {
    expect(shipped).toEqual(extractFindingHelp());
  });

  it('has one section for every kind of finding', () => {
    expect(shipped.flatMap(({ kinds }) => kinds).sort()).toEqual(
      [...FINDING_KINDS].sort(),
    );
  });
});
