import { someFreight } from '../../__testUtils__/builders';
import { DesiredState, HeldVersions } from '../../model';
import { actualVersion, replacedVersion, StageVersions } from './actualVersion';

const versions = ['1', '2', '3'].map(id =>
  someFreight(id, { createdAt: `2026-01-0${id}T00:00:00.000Z` }),
);
const freight = [...versions, someFreight('chart', { origin: 'chart' })];
const inGit = (state: Partial<DesiredState>) => [
  {
    stage: 'prod',
    repository: 'gitops',
    branch: 'main',
    fields: [],
    freight: [],
    ...state,
  },
];
const target = (name: string, running?: HeldVersions) => ({
  name,
  facts: { promoted: { freight: ['3'] }, running },
});
const actual = (facts: Partial<StageVersions>) =>
  actualVersion(
    { current: [{ freight: '3' }], targets: [], ...facts },
    freight,
  );

describe('the actual version', () => {
  it('is the running one, else the desired one, else the promoted one', () => {
    const desired = inGit({ freight: ['2'] });
    expect(
      actual({ desired, targets: [target('eu', { freight: ['1'] })] }),
    ).toEqual({ freight: ['1'], source: 'running' });
    expect(actual({ desired, targets: [target('eu')] })).toEqual({
      freight: ['2'],
      source: 'desired',
    });
    expect(actual({ desired: inGit({ error: 'Timed out.' }) })).toEqual({
      freight: ['3'],
      source: 'promoted',
    });
    expect(actual({ current: [] })).toBeUndefined();
  });

  it('is unknown if git cannot be read after an outside change', () => {
    const change = {
      commit: 'abc',
      author: 'Ada',
      committedAt: '2026-01-04T00:00:00.000Z',
      replaced: ['3'],
    };
    const desired = inGit({ error: 'Timed out.', change });
    expect(actual({ desired })).toBeUndefined();
  });

  it('can be a value that matches no version', () => {
    expect(actual({ desired: inGit({ value: 'debug' }) })).toEqual({
      freight: [],
      value: 'debug',
      source: 'desired',
    });
  });

  it('is determined for each origin', () => {
    const current = [{ freight: '3' }, { freight: 'chart' }];
    expect(
      actual({ current, targets: [target('eu', { freight: ['1'] })] }),
    ).toEqual({ freight: ['1', 'chart'], source: 'promoted' });
  });

  it('names each version if the targets differ', () => {
    const mixed = actual({
      targets: [
        target('eu', { freight: ['2'] }),
        target('us', { freight: ['1'] }),
      ],
    });
    expect(mixed?.targets).toEqual([
      { name: 'eu', freight: ['2'] },
      { name: 'us', freight: ['1'] },
    ]);
    expect(
      versions.map(next => replacedVersion(mixed, next, freight)?.id),
    ).toEqual(['2', '1', '1']);
  });
});
