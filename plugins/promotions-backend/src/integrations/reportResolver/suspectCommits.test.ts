import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/engine';
import { StageReader } from '../../execution/desiredState/StageReader';
import {
  findEarlierCommits,
  findLaterCommits,
  searchCommits,
} from './suspectCommits';

const hash = (digit: string) => digit.repeat(40);

/** Promotions made `1` and `4`. The others are by hand. */
const HISTORY = Object.entries({ 1: 0, 2: 10, 3: 58, 4: 60 }).map(
  ([digit, minute]) => ({
    commit: hash(digit),
    committedAt: new Date(minute * 60_000).toISOString(),
  }),
);

describe('findEarlierCommits', () => {
  it.each([
    ['were deployed together with the version', '1', ['2', '3']],
    ['were deployed minutes before it', '3', ['3']],
  ])('names the commits that %s', async (_, from, expected) => {
    const log = jest.fn(async ({ after }: { after?: string }) =>
      HISTORY.filter(({ commit }) => commit > (after ?? '')),
    );
    const git = { has: async () => true, log };
    const reader = {
      query: (_pipeline: unknown, _place: unknown, run: (it: {}) => unknown) =>
        run({}),
      files: {
        branches: async () => ({ heads: new Map([['main', hash('4')]]) }),
        open: (_query: unknown, read: (it: HistoryReader) => unknown) =>
          read(git as unknown as HistoryReader),
      },
    } as unknown as StageReader;
    const fields = [{ path: 'shop/overlays/prod/kustomization.yaml' }];
    const snapshot = {
      desiredStates: [{ stage: 'prod', branch: 'main', fields }],
      left: ['1', '4'].map(digit => ({ revision: hash(digit) })),
    } as PipelineSnapshot;

    const commits = await searchCommits(
      findEarlierCommits,
      reader,
      snapshot,
      { stage: 'prod' },
      { from: [{ revision: hash(from) }], to: [{ revision: hash('4') }] },
    );

    expect([...commits].sort()).toEqual(expected.map(hash));
    expect(log.mock.lastCall).toMatchObject([
      { paths: ['shop/overlays/prod', 'shop/overlays/base', 'shop/base'] },
    ]);
  });
});

describe('findLaterCommits', () => {
  it.each([
    ["the stage's commit, and not the head", ['own', 'other', 'head'], ['own']],
    ['the only commit, wherever it is', ['promoted', 'other'], ['other']],
    ['none of several commits elsewhere', ['other', 'head'], []],
  ])('names %s', async (_, history, expected) => {
    const log = async ({ paths }: { paths?: string[] }) =>
      history.filter(it => !paths || it === 'own').map(commit => ({ commit }));

    expect(
      await findLaterCommits({
        git: { log } as unknown as HistoryReader,
        after: 'release',
        head: 'head',
        paths: ['shop/prod'],
        isPromoted: commit => commit === 'promoted',
      }),
    ).toEqual(expected);
  });
});
