import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { InputError, NotAllowedError } from '@backstage/errors';
import { FleetApi } from '@promotions/backstage-plugin-promotions-common';
import { ago, makeFreeze } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity, renderPage } from '../../__testUtils__/render';
import { NewFreezeDialog } from './NewFreezeDialog';

function apiWith(...freezes: ReturnType<typeof makeFreeze>[]) {
  const api = new FakePromotionsApi();
  api.freezes = freezes;
  return api;
}

const fleet = {
  getFleetChoices: async () => ({
    environments: [
      ...Array.from({ length: 20 }, (_, n) => ({ name: `test-${n}` })),
      { name: 'live' },
    ],
    owners: Array.from({ length: 2000 }, (_, n) => `group:default/team-${n}`),
    systems: [],
    domains: [],
    types: [],
    tags: [],
  }),
  getMatrix: async ({ name = '' } = {}) => ({
    columns: [],
    items: [
      {
        pipelineId: name,
        name,
        entityRef: `component:default/${name}`,
        broken: false,
        cells: [],
      },
    ],
  }),
  previewFreeze: async ({ selection }) => ({
    pipelines: selection?.entityRefs?.length ?? 10_000,
    stages: 4,
    environments: selection?.environments ?? [],
    items: [],
    missed: [],
  }),
} satisfies Partial<FleetApi>;

const open = (api: FakePromotionsApi) =>
  renderPage('/promotions/freezes', api, {}, fleet);

async function openForm(api: FakePromotionsApi) {
  open(api);
  await userEvent.click(
    await screen.findByRole('button', { name: 'New freeze' }),
  );
  const form = within(await screen.findByRole('dialog'));
  await userEvent.type(
    form.getByRole('textbox', { name: /^Name/ }),
    'year-end',
  );
  await userEvent.type(
    form.getByRole('textbox', { name: /^Reason/ }),
    'Nobody is there',
  );
  return form;
}

describe('FreezesPage', () => {
  it('shows the state, scope, windows and creator of each freeze', async () => {
    open(
      apiWith(
        makeFreeze('year-end', { labels: { risk: 'high' } }),
        makeFreeze('weekend', {
          windows: [
            {
              schedule: '0 17 * * 5',
              duration: 2 * 24 * 3_600_000,
              timeZone: 'Europe/Berlin',
            },
          ],
          stages: ['*'],
          entities: { 'spec.type': 'service' },
          source: 'configuration',
          createdBy: undefined,
        }),
        makeFreeze('past', { windows: [{ to: ago(5) }] }),
      ),
    );
    const now = within(
      await screen.findByRole('article', { name: 'year-end' }),
    );
    expect(now.getByText('Frozen now')).toBeVisible();
    const left = now.getByText(/^for another (2 hr|1 hr 59 min)$/);
    expect(left).toHaveAttribute('title', expect.stringMatching(/20\d\d/));
    expect(now.getByText('Nobody is there to fix it.')).toBeVisible();
    expect(now.getByText('prod')).toBeVisible();
    expect(now.getByText('risk=high')).toBeVisible();
    expect(now.getByText(/^by/)).toHaveTextContent(/bob, 1 hour ago/);

    const weekend = within(screen.getByRole('article', { name: 'weekend' }));
    expect(weekend.getByText(/Europe\/Berlin/)).toHaveTextContent(
      /Fridays 17:00 for 2d, Europe\/Berlin/,
    );
    expect(weekend.getByText('{"spec.type":"service"}')).toBeVisible();
    expect(
      weekend.getByText('You can only end it in the configuration.'),
    ).toBeVisible();
    expect(weekend.queryByRole('button')).not.toBeInTheDocument();

    expect(
      within(screen.getByRole('article', { name: 'past' })).getByText('Over'),
    ).toBeVisible();
  });

  it('ends a freeze after confirmation', async () => {
    const api = apiWith(makeFreeze('year-end'));
    open(api);
    await userEvent.click(
      await screen.findByRole('button', { name: 'End the freeze year-end' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    await userEvent.click(dialog.getByRole('button', { name: 'Keep it' }));
    expect(api.freezes).toHaveLength(1);
    await userEvent.click(
      screen.getByRole('button', { name: 'End the freeze year-end' }),
    );
    await userEvent.click(
      within(await screen.findByRole('dialog')).getByRole('button', {
        name: 'End the freeze',
      }),
    );
    expect(
      await screen.findByRole('heading', { name: 'No freezes' }),
    ).toBeVisible();
    expect(api.freezes).toHaveLength(0);
  });

  it('shows an error when access is denied', async () => {
    const api = apiWith();
    jest.spyOn(api, 'listFreezes').mockRejectedValue(new NotAllowedError(''));
    open(api);
    expect(await screen.findByText('You may not see this')).toBeVisible();
    expect(
      screen.queryByRole('button', { name: 'New freeze' }),
    ).not.toBeInTheDocument();
  });
});

describe('NewFreezeDialog', () => {
  it('creates a one-time freeze', async () => {
    const api = apiWith();
    const create = jest.spyOn(api, 'createFreeze');
    const form = await openForm(api);
    const field = (label: string, value: string) =>
      fireEvent.change(form.getByLabelText(label), { target: { value } });
    field('From', '2099-12-24T18:00');
    field('To', '2099-12-24T17:00');
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    expect(form.getByRole('alert')).toHaveTextContent(
      'The end has to be after the start.',
    );
    expect(create).not.toHaveBeenCalled();
    field('To', '2100-01-04T06:00');
    const stages = form.getByRole('textbox', { name: /^Stages/ });
    await userEvent.clear(stages);
    await userEvent.type(stages, 'prod*');
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    expect(create).toHaveBeenCalledWith({
      name: 'year-end',
      reason: 'Nobody is there',
      stages: ['prod*'],
      windows: [
        {
          from: new Date('2099-12-24T18:00').toISOString(),
          to: new Date('2100-01-04T06:00').toISOString(),
        },
      ],
    });
    expect(
      await screen.findByText('The freeze year-end was created.'),
    ).toBeVisible();
    expect(
      await screen.findByRole('article', { name: 'year-end' }),
    ).toBeVisible();
  });

  it('freezes the selected and previewed components, owners and environments', async () => {
    const api = apiWith();
    const form = await openForm(api);
    await userEvent.type(
      form.getByLabelText('Search components'),
      'shop{Enter}',
    );
    expect(api.freezes).toEqual([]);
    await userEvent.click(await form.findByRole('checkbox', { name: 'shop' }));
    await userEvent.type(form.getByLabelText('Search owners'), '1999');
    await userEvent.click(
      await form.findByRole('checkbox', { name: 'team-1999' }),
    );
    await userEvent.click(form.getByRole('checkbox', { name: 'live' }));
    await form.findByText('4 stages of 1 pipeline in live');
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    expect(api.freezes[0].selection).toEqual({
      entityRefs: ['component:default/shop'],
      owners: ['group:default/team-1999'],
      environments: ['live'],
    });
    expect(
      await screen.findByRole('article', { name: 'year-end' }),
    ).toHaveTextContent('ComponentsshopOwnersteam-1999Environmentslive');
  });

  it('opens with 1,000 preselected components', async () => {
    const refs = Array.from(
      { length: 1000 },
      (_, n) => `component:default/c${n}`,
    );
    renderOnEntity(
      <NewFreezeDialog
        entityRefs={refs}
        environments={['live']}
        onClose={jest.fn()}
        onCreated={jest.fn()}
      />,
      apiWith(),
      { fleet },
    );
    await screen.findByText('4 stages of 1000 pipelines in live');
    expect(screen.getByText('and 992 more')).toBeVisible();
  });

  it('creates a recurring freeze', async () => {
    const api = apiWith();
    const create = jest.spyOn(api, 'createFreeze');
    const form = await openForm(api);
    await userEvent.click(form.getByRole('radio', { name: 'Recurring' }));
    const type = (label: RegExp, text: string) =>
      userEvent.type(form.getByRole('textbox', { name: label }), text);
    await type(/^Schedule/, '0 17 * * 9');
    await type(/^Duration/, '2d');
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    expect(create).not.toHaveBeenCalled();
    expect(form.getByRole('textbox', { name: /^Schedule/ })).toHaveAttribute(
      'aria-invalid',
      'true',
    );
    await type(/^Schedule/, '{Backspace}5');
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    expect(create.mock.lastCall?.[0].windows).toEqual([
      {
        schedule: '0 17 * * 5',
        duration: '2d',
        timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
      },
    ]);
  });

  it('shows the error when creation fails', async () => {
    const api = apiWith();
    jest
      .spyOn(api, 'createFreeze')
      .mockRejectedValue(new InputError('name: year-end is taken.'));
    const form = await openForm(api);
    await userEvent.click(form.getByRole('button', { name: 'Freeze' }));
    await waitFor(() =>
      expect(form.getByRole('alert')).toHaveTextContent(
        'name: year-end is taken.',
      ),
    );
  });
});
