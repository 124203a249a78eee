import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import {
  makeArtifactChanges,
  makeChangedCommit,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const many = (count: number) =>
  Array.from({ length: count }, (_, index) =>
    makeChangedCommit(`Change ${index + 1}`),
  );

function apiWith(
  ...[commits, changes]: Parameters<typeof makeArtifactChanges>
): FakePromotionsApi {
  const api = new FakePromotionsApi(straightBoard());
  api.changes = [makeArtifactChanges(commits, changes)];
  return api;
}

async function openDialog(
  api: FakePromotionsApi,
  options: { search?: string; button?: string; part?: string } = {},
) {
  renderOnEntity(<Stages />, api, options);
  await userEvent.click(
    await screen.findByRole('button', {
      name: options.button ?? 'Promote 6.6.0 to staging',
    }),
  );
  const dialog = within(await screen.findByRole('dialog'));
  const part = dialog.getByRole('region', {
    name: options.part ?? 'What ships',
  });
  return { dialog, ships: within(part) };
}

describe('commits of a promotion', () => {
  it('lists each commit with its author and change request', async () => {
    const { ships } = await openDialog(
      apiWith([
        makeChangedCommit('Add a cart', {
          changeRequest: {
            number: '12',
            url: 'https://git.example.com/shop/podinfo/pull/12',
          },
        }),
        makeChangedCommit('Fix the cart', { author: 'Ben Builder' }),
      ]),
    );
    expect(await ships.findByText('2 new commits')).toBeVisible();
    const [cart, fix] = ships.getAllByRole('listitem');
    expect(cart).toHaveTextContent('Add a cartAda Owner, 2 hours ago · #12');
    expect(fix).toHaveTextContent('Fix the cartBen Builder, 2 hours ago');
    expect(
      within(cart).getByRole('link', { name: 'Pull request #12' }),
    ).toHaveAttribute('href', 'https://git.example.com/shop/podinfo/pull/12');
    expect(ships.getByRole('link', { name: 'Fix the cart' })).toHaveAttribute(
      'href',
      expect.stringContaining('/commit/'),
    );
    expect(ships.getByRole('link', { name: 'Compare source' })).toHaveAttribute(
      'href',
      'https://git.example.com/shop/podinfo/compare/a...b',
    );
  });

  it('shows ten commits and expands to the rest', async () => {
    const { ships } = await openDialog(apiWith(many(14), { more: 3 }));
    expect(await ships.findByText('17 new commits')).toBeVisible();
    expect(ships.getAllByRole('listitem')).toHaveLength(10);
    await userEvent.click(ships.getByRole('button', { name: 'Show 4 more' }));
    expect(ships.getAllByRole('listitem')).toHaveLength(14);
    expect(ships.getByText('3 older commits not shown')).toBeVisible();
    expect(ships.getByRole('button', { name: 'Show less' })).toHaveFocus();
  });

  it('marks a commit that returns after a rollback, even beyond the first ten', async () => {
    const returning = makeChangedCommit('Break the cart', { rolledBack: true });
    const { ships } = await openDialog(apiWith([...many(12), returning]));
    expect(
      (await ships.findByText('Break the cart')).closest('li'),
    ).toHaveTextContent('Was rolled back, and returns');
  });

  it('counts the commits outside the watched paths', async () => {
    const { ships } = await openDialog(apiWith(many(1), { otherCommits: 3 }));
    expect(await ships.findByText('1 new commit')).toBeVisible();
    expect(
      ships.getByText('3 other commits outside the watched paths'),
    ).toBeVisible();
  });

  it('labels each artifact when there are several', async () => {
    const api = apiWith([makeChangedCommit('Add a cart')]);
    const message = 'The repository does not have both commits any more.';
    api.changes.push(
      makeArtifactChanges([], {
        artifact: 'charts',
        direction: 'unknown',
        message,
      }),
    );
    const { ships } = await openDialog(api);
    expect(await ships.findByText('1 new commit in source')).toBeVisible();
    expect(ships.getByText('charts')).toBeVisible();
    expect(ships.getByText(message)).toBeVisible();
  });

  it('lists the commits that a rollback reverts', async () => {
    const { ships } = await openDialog(
      apiWith([makeChangedCommit('Add a cart')], { direction: 'back' }),
      {
        search: '?freight=id-of-brave-otter',
        button: 'Roll back to 6.5.0 in staging',
        part: 'Changes to revert',
      },
    );
    expect(await ships.findByText('Reverts 1 commit')).toBeVisible();
  });

  it('falls back to the versions when commits are unavailable', async () => {
    const { ships } = await openDialog(
      apiWith([], {
        direction: 'unknown',
        message: 'No previous version to compare with.',
      }),
    );
    expect(
      await ships.findByText('No previous version to compare with.'),
    ).toBeVisible();
    expect(ships.getByRole('row', { name: /^podinfo/ })).toBeVisible();
  });

  it('polls until the backend has finished reading', async () => {
    const api = apiWith([makeChangedCommit('Add a cart')]);
    const message = 'The repository is still being read.';
    const unfinished = {
      to: 'id-of-calm-fox',
      repositories: [
        makeArtifactChanges([], { direction: 'unknown', message }),
      ],
      unfinished: true as const,
    };
    const load = jest.spyOn(api, 'getChanges').mockResolvedValue(unfinished);
    const { ships } = await openDialog(api);
    expect(await ships.findByText(message)).toBeVisible();
    load.mockRestore();
    expect(await ships.findByText('Add a cart')).toBeVisible();
    expect(ships.queryByText(message)).not.toBeInTheDocument();
  });

  it('allows promoting when the commits fail to load', async () => {
    const api = apiWith([makeChangedCommit('Add a cart')]);
    const load = jest
      .spyOn(api, 'getChanges')
      .mockRejectedValue(new Error('The repository does not answer.'));
    const { dialog, ships } = await openDialog(api);
    expect(await ships.findByText('Failed to load commits')).toBeVisible();
    expect(ships.getByText('The repository does not answer.')).toBeVisible();
    expect(ships.getByRole('row', { name: /^podinfo/ })).toBeVisible();
    await waitFor(() =>
      expect(dialog.getByRole('button', { name: 'Promote' })).toBeEnabled(),
    );
    load.mockRestore();
    await userEvent.click(ships.getByRole('button', { name: 'Try again' }));
    expect(await ships.findByText('Add a cart')).toBeVisible();
  });

  it('allows promoting while the commits load', async () => {
    const api = apiWith([]);
    jest.spyOn(api, 'getChanges').mockReturnValue(new Promise(() => {}));
    const { dialog, ships } = await openDialog(api);
    expect(ships.getByText('Loading')).toBeInTheDocument();
    await dialog.findByRole('region', { name: 'Preview' });
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    expect(
      await screen.findByText('Promoting 6.6.0 to staging.'),
    ).toBeVisible();
  });
});
