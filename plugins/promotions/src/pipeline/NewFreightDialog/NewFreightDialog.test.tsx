import {
  Artifact,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { busyBoard, straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

async function openDialog(api: FakePromotionsApi) {
  renderOnEntity(<PromotionsTab />, api);
  await userEvent.click(
    await screen.findByRole('button', { name: 'New version' }),
  );
  return within(await screen.findByRole('dialog'));
}

const REPOSITORY = 'ghcr.io/acme/shop';
const image = (tag: string) =>
  ({
    kind: 'image',
    name: 'shop',
    repository: REPOSITORY,
    tag,
    digest: `sha256:${tag}`,
  }) as const;
const commit = (name: string, subject: string) =>
  ({
    kind: 'commit',
    name,
    repository: 'https://git.example.com/shop',
    commit: 'a'.repeat(40),
    subject,
  }) as const;

/** Creates an API whose versions all have these artifacts. */
function apiWith(artifacts: Artifact[], methods: Partial<PromotionsApi> = {}) {
  const board = busyBoard();
  const freight = board.freight.map(it => ({ ...it, artifacts }));
  const api = new FakePromotionsApi({
    ...board,
    freight: artifacts.length > 0 ? freight : [],
  });
  return {
    api: Object.assign(api, methods),
    create: jest.spyOn(api as PromotionsApi, 'createFreight'),
  };
}

describe('NewFreightDialog', () => {
  it('says if each choice is already a version', async () => {
    const { api } = apiWith([image('1.0.0')], {
      listOriginArtifacts: async () => ({
        items: [{ choices: [[image('1.0.0')]] }],
      }),
    });
    const dialog = await openDialog(api);

    expect(await dialog.findByText(/already a version/)).toBeVisible();
    expect(
      dialog.getByRole('button', { name: /Image shop/ }),
    ).toHaveTextContent('1.0.0 · exists');
  });

  it('names the field that the backend rejects', async () => {
    const { api, create } = apiWith([commit('shop', 'Add a cart')]);
    const errors = [
      { path: 'artifacts[0].commit', message: 'must be a full hash' },
    ];
    create.mockRejectedValue(
      Object.assign(new Error('body.artifacts[0]'), { errors }),
    );
    const dialog = await openDialog(api);
    await userEvent.type(
      await dialog.findByRole('textbox', { name: /Commit of shop/ }),
      'v1',
    );
    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));

    expect(await dialog.findByRole('alert')).toHaveTextContent(
      /Commit of shop: Must be a full hash\.$/,
    );
  });

  it('offers what each subscription lists, with digests and commits', async () => {
    const older = [image('1.0.0'), commit('shop', 'Add a cart')];
    const config = commit('config', 'Raise limits');
    const { api, create } = apiWith([image('0.9.0')], {
      listOriginArtifacts: async () => ({
        items: [
          { choices: [[image('1.1.0')], older] },
          { choices: [[config]] },
        ],
      }),
    });
    const dialog = await openDialog(api);

    await userEvent.click(
      await dialog.findByRole('button', { name: /Image shop/ }),
    );
    await userEvent.click(
      screen.getByRole('option', { name: '1.0.0 · Add a cart' }),
    );
    expect(
      dialog.getByRole('button', { name: /Commit of config/ }),
    ).toBeVisible();
    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));

    expect(create.mock.calls[0][1].artifacts).toEqual([
      older[0],
      config,
      older[1],
    ]);
    expect(
      await screen.findByText('The stages show the status of 7.0.0.'),
    ).toBeVisible();
  });

  it('has the fields of the newest version, and warns before it creates', async () => {
    const { api, create } = apiWith([image('3.1.1'), commit('config', '')], {
      checkFreight: async () => ({ warnings: ['This skips numbers.'] }),
    });
    const dialog = await openDialog(api);
    await fill(
      await dialog.findByRole('textbox', { name: /^Image shop/ }),
      '31.2.0@sha256:1',
    );
    await fill(
      dialog.getByRole('textbox', { name: /^Commit of config/ }),
      'b'.repeat(40),
    );

    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));
    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'This skips numbers.',
    );
    expect(create).not.toHaveBeenCalled();
    await userEvent.click(
      dialog.getByRole('button', { name: 'Create anyway' }),
    );

    expect(create.mock.calls[0][1].artifacts).toMatchObject([
      { repository: REPOSITORY, tag: '31.2.0', digest: 'sha256:1' },
      { name: 'config', commit: 'b'.repeat(40) },
    ]);
  });

  it('also warns about a listed tag', async () => {
    const { api } = apiWith([image('3.1.1')], {
      listOriginArtifacts: async () => ({
        items: [{ choices: [[image('31.2.0')]] }],
      }),
      checkFreight: async () => ({ warnings: ['This skips numbers.'] }),
    });
    const dialog = await openDialog(api);
    await dialog.findByRole('button', { name: /Image shop/ });

    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));

    expect(await dialog.findByRole('alert')).toHaveTextContent('skips numbers');
  });

  it('confirms a missing image with Create anyway', async () => {
    const { api, create } = apiWith([image('3.1.1')], {
      listOriginArtifacts: async () => ({
        items: [{ choices: [[image('3.1.2')]] }],
      }),
      checkFreight: async () => ({
        warnings: ['It does not exist.'],
        hasMissing: true,
      }),
    });
    const dialog = await openDialog(api);
    await dialog.findByRole('button', { name: /Image shop/ });

    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));
    await userEvent.click(
      await dialog.findByRole('button', { name: 'Create anyway' }),
    );

    expect(create.mock.calls[0][1]).toMatchObject({ allowMissing: true });
  });

  it('says that a version exists, and does not rename it', async () => {
    const [existing] = busyBoard().freight;
    const { api, create } = apiWith([image('3.1.1')], {
      listOriginArtifacts: async () => ({
        items: [{ choices: [[image('3.1.1')]] }],
      }),
      checkFreight: async () => ({
        warnings: ['3.1.1 already exists.'],
        existing,
      }),
    });
    const dialog = await openDialog(api);
    await dialog.findByRole('button', { name: /Image shop/ });
    await fill(dialog.getByRole('textbox', { name: /^Alias/ }), 'other');

    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));
    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'already exists',
    );
    await userEvent.click(dialog.getByRole('button', { name: 'Show version' }));

    expect(create).not.toHaveBeenCalled();
  });

  it('creates a first version of any kind, and shows an error', async () => {
    const { api, create } = apiWith([]);
    create.mockRejectedValue(new Error('The alias third is taken.'));
    const dialog = await openDialog(api);
    await userEvent.click(
      await dialog.findByRole('radio', { name: 'Other artifact' }),
    );
    await fill(dialog.getByRole('textbox', { name: /^Name/ }), 'model');
    await fill(dialog.getByRole('textbox', { name: /^Version/ }), '3');
    await fill(dialog.getByRole('textbox', { name: /^Alias/ }), 'third');

    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));

    expect(create).toHaveBeenCalledWith('pipeline-busy', {
      origin: 'app',
      alias: 'third',
      artifacts: [{ kind: 'generic', name: 'model', version: '3' }],
    });
    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'The alias third is taken.',
    );
  });

  it('is hidden without permission', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()));
    await screen.findByRole('article', { name: 'dev' });
    expect(
      screen.queryByRole('button', { name: 'New version' }),
    ).not.toBeInTheDocument();
  });
});
