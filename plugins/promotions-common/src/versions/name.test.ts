import { someFreight } from '@promotions/testkit/snapshots';
import { freightVersion, freightVersions, versionsIn } from './name';
import { originName } from './origin';

const tagged = (id: string, tag: string) =>
  someFreight(id, {
    artifacts: [
      { kind: 'image', name: 'app', repository: 'r.example.com/app', tag },
    ],
  });

describe('display names of freight', () => {
  it('uses the version, or the alias without artifacts', () => {
    expect(freightVersion(tagged('f1', 'v1.4.2'))).toBe('v1.4.2');
    expect(freightVersion(someFreight('f1'))).toBe('alias-f1');
  });

  it('adds the alias if several freight share a version', () => {
    const [first, rebuilt] = [tagged('f1', 'v1'), tagged('f2', 'v1')];
    const other = tagged('f3', 'v2');
    expect(freightVersions([first, rebuilt, other])).toEqual([
      'v1 (alias-f1)',
      'v1 (alias-f2)',
      'v2',
    ]);
    expect(freightVersions([first, first])).toEqual(['v1', 'v1']);
  });

  it('uses a short id for freight that is not in the snapshot', () => {
    const freight = [tagged('f1', 'v1')];
    expect(versionsIn({ freight }, ['0123456789', 'f1'])).toEqual([
      '0123456',
      'v1',
    ]);
  });
});

it('names the default origin "this pipeline"', () => {
  expect(originName('app')).toBe('app');
  expect(originName('default')).toBe('this pipeline');
});
