import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import { straightBoard } from '../../__testUtils__/boards';
import { makeEntry, makePromotion } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

const HASH = '38851a62f89685e0372574091e4adc040723e204';
const SHOP = 'https://github.com/example/shop';

const commit = (name: string, repository: string): CommitArtifact => ({
  kind: 'commit',
  name,
  repository,
  commit: HASH,
  subject: 'Add a cart (#12)',
});

function openWith(...artifacts: CommitArtifact[]) {
  const board = straightBoard();
  const api = new FakePromotionsApi({
    ...board,
    freight: board.freight.map(item =>
      item.alias === 'calm-fox' ? { ...item, artifacts } : item,
    ),
  });
  api.released = [makePromotion('dev', 'calm-fox', { phase: 'Succeeded' })];
  api.timeline = [
    makeEntry('promotion.created', { freight: 'id-of-calm-fox' }),
  ];
  const getChanges = jest.spyOn(api, 'getChanges');
  renderOnEntity(<PromotionsTab />, api);
  return getChanges;
}

/** Returns the external links of the first row. */
async function linksIn(name: RegExp) {
  const [list] = await screen.findAllByRole('list', { name });
  return within(within(list).getAllByRole('listitem')[0])
    .getAllByRole('link')
    .filter(link => link.getAttribute('target') === '_blank')
    .map(link => [link.textContent, link.getAttribute('href')]);
}

describe('history links', () => {
  it('links to the commit and its change request without a request', async () => {
    const getChanges = openWith(commit('shop', `${SHOP}.git`));
    const links = [
      ['Commit 38851a6', `${SHOP}/commit/${HASH}`],
      ['#12', `${SHOP}/pull/12`],
    ];
    expect(await linksIn(/^Releases, /)).toEqual(links);
    await userEvent.click(
      screen.getByRole('switch', { name: 'Show all events' }),
    );
    expect(await linksIn(/^Pipeline history/)).toEqual(links);
    expect(getChanges).not.toHaveBeenCalled();
  });

  it('links to a merge request that is not in the subject', async () => {
    const project = 'https://gitlab.com/example/shop';
    openWith({ ...commit('shop', project), changeRequest: '7' });
    expect(await linksIn(/^Releases, /)).toContainEqual([
      '#7',
      `${project}/-/merge_requests/7`,
    ]);
  });

  it.each([
    [
      [{ number: '4', url: `${SHOP}/pull/4` }],
      [['Deployment pull request #4', `${SHOP}/pull/4`]],
    ],
    [
      [],
      [
        ['Deployment commit 38851a6', `${SHOP}/commit/${HASH}`],
        ['Deployment commit aaaaaaa', 'https://git.example.com/c/aaa'],
      ],
    ],
  ])(
    'links to the change requests %j of a promotion, or else to its commits',
    async (changeRequests, expected) => {
      const api = new FakePromotionsApi(straightBoard());
      const commits = [
        { commit: HASH, repository: `${SHOP}.git` },
        { commit: 'a'.repeat(40), url: 'https://git.example.com/c/aaa' },
      ];
      const made = { changeRequests, commits };
      api.released = [
        makePromotion('dev', 'calm-fox', { phase: 'Succeeded', made }),
      ];
      renderOnEntity(<PromotionsTab />, api);
      const links = await linksIn(/^Releases, /);
      expect(links.filter(([name]) => name?.startsWith('Deployment'))).toEqual(
        expected,
      );
    },
  );

  it('labels multiple commits and omits links for unknown hosts', async () => {
    openWith(
      commit('unknown', 'https://git.example.com/shop.git'),
      commit('ssh', 'git@github.com:example/shop.git'),
      commit('config', 'https://gitlab.com/example/config.git'),
    );
    expect(await linksIn(/^Releases, /)).toEqual([
      [
        'Commit 38851a6 of config',
        `https://gitlab.com/example/config/-/commit/${HASH}`,
      ],
    ]);
  });
});
