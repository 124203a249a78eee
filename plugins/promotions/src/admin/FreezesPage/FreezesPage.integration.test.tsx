import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import { FleetApi } from '@promotions/backstage-plugin-promotions-common';
import { ago, makeFreeze } from '../../__testUtils__/build';
import { fieldError } from '../../__testUtils__/fake/FakeAdministration';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity, renderPage } from '../../__testUtils__/render';
import { submit } from '../../__testUtils__/submit';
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
      { name: 'canary' },
    ],
    stagesWithoutEnvironment: ['canary'],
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
    skipped: [{ entityRef: 'component:default/cart', stage: 'prod' }],
  }),
  previewFreezeEnd: async () => ({
    pipelines: 1,
    stages: 1,
    environments: [],
    items: [],
    missed: [],
    effects: [
      {
        kind: 'rollBack',
        pipelineId: 'p1',
        entityRef: 'component:default/cart',
        stage: 'prod',
        versions: ['1.0.0'],
      },
    ],
  }),
} satisfies Partial<FleetApi>;

const open = (api: FakePromotionsApi) =>
  renderPage('/promotions/freezes', api, {}, fleet);

async function openForm(
  api: FakePromotionsApi,
  { title = 'year-end', scope = 'All stages of all components' } = {},
) {
  open(api);
  await userEvent.click(
    await screen.findByRole('button', { name: 'New freeze' }),
  );
  const form = within(await screen.findByRole('dialog'));
  await fill(form.getByRole('textbox', { name: /^Title/ }), title);
  if (scope) {
    await userEvent.click(form.getByRole('radio', { name: scope }));
  }
  await fill(form.getByRole('textbox', { name: /^Reason/ }), 'Nobody is there');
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
    expect(now.getByText('Active')).toBeVisible();
    const left = now.getByText(/^for another (2 hr|1 hr 59 min)$/);
    expect(left).toHaveAttribute('title', expect.stringMatching(/20\d\d/));
    expect(now.getByText('Nobody is there to fix it.')).toBeVisible();
    expect(now.getByText('prod')).toBeVisible();
    expect(now.getByText('risk is high')).toBeVisible();
    expect(now.getByText(/^Created by/)).toHaveTextContent(/bob, 1 hour ago/);

    const weekend = within(screen.getByRole('article', { name: 'weekend' }));
    expect(weekend.getByText(/Europe\/Berlin/)).toHaveTextContent(
      /Fridays 17:00 for 2d, Europe\/Berlin/,
    );
    expect(weekend.getByText('Where type is service')).toBeVisible();
    expect(
      weekend.getByText('Read-only. Defined in the app configuration.'),
    ).toBeVisible();
    expect(weekend.queryByRole('button')).not.toBeInTheDocument();

    expect(
      within(screen.getByRole('article', { name: 'past' })).getByText('Ended'),
    ).toBeVisible();
  });

  it('ends a freeze after confirmation', async () => {
    const preview = await fleet.previewFreezeEnd();
    const previewEnd = jest.spyOn(fleet, 'previewFreezeEnd');
    const api = apiWith(makeFreeze('year-end'));
    open(api);
    await userEvent.click(
      await screen.findByRole('button', { name: 'End freeze year-end' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    await dialog.findByText('cart: prod will be rolled back to 1.0.0');
    await userEvent.click(dialog.getByRole('button', { name: 'Cancel' }));
    expect(api.freezes).toHaveLength(1);
    await userEvent.click(
      screen.getByRole('button', { name: 'End freeze year-end' }),
    );
    await screen.findByText(/will be rolled back/);
    const confirm = () =>
      userEvent.click(screen.getByRole('button', { name: 'End freeze' }));

    // Another user withdraws the rollback meanwhile.
    previewEnd.mockResolvedValue({ ...preview, effects: [] });
    await confirm();
    await screen.findByText(/^The list has changed/);
    await screen.findByText(
      'No pending promotion or open pull request is affected.',
    );
    expect(api.freezes).toHaveLength(1);

    await confirm();
    expect(
      await screen.findByRole('heading', { name: 'No freezes' }),
    ).toBeVisible();
    expect(api.freezes).toHaveLength(0);
    previewEnd.mockRestore();
  });

  it('shows an error when access is denied', async () => {
    const api = apiWith();
    jest.spyOn(api, 'listFreezes').mockRejectedValue(new NotAllowedError(''));
    open(api);
    expect(await screen.findByText('Access denied')).toBeVisible();
    expect(
      screen.queryByRole('button', { name: 'New freeze' }),
    ).not.toBeInTheDocument();
  });
});

describe('NewFreezeDialog', () => {
  it('creates a one-time freeze', async () => {
    const api = apiWith();
    const create = jest.spyOn(api, 'createFreeze');
    const form = await openForm(api, { scope: 'Selected stages' });
    const field = (label: string, value: string) =>
      fireEvent.change(form.getByLabelText(label), { target: { value } });
    field('Start', '2099-12-24T18:00');
    field('End', '2099-12-24T17:00');
    await submit('Create freeze');
    expect(form.getByRole('alert')).toHaveTextContent(
      'The end must be after the start.',
    );
    expect(create).not.toHaveBeenCalled();
    field('End', '2100-01-04T06:00');
    const stages = form.getByRole('textbox', { name: /^Stage names/ });
    await userEvent.type(stages, 'prod*');
    await submit('Create freeze');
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
    expect(await screen.findByText('Freeze created: year-end')).toBeVisible();
    expect(
      await screen.findByRole('article', { name: 'year-end' }),
    ).toBeVisible();
  });

  it('freezes the selected and previewed components, owners and environments', async () => {
    const api = apiWith();
    const form = await openForm(api, { scope: 'Selected stages' });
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
    expect(form.queryByRole('checkbox', { name: 'canary' })).toBeNull();
    await form.findByText('4 stages of 1 pipeline in live');
    await submit('Create freeze');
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
    await userEvent.click(form.getByLabelText('Use a cron expression'));
    const type = (label: RegExp, text: string) =>
      fill(form.getByRole('textbox', { name: label }), text);
    await type(/^Schedule/, '0 17 * * 9');
    await type(/^Duration/, '2d');
    await submit('Create freeze');
    expect(create).not.toHaveBeenCalled();
    expect(form.getByRole('textbox', { name: /^Schedule/ })).toHaveAttribute(
      'aria-invalid',
      'true',
    );
    await userEvent.type(
      form.getByRole('textbox', { name: /^Schedule/ }),
      '{Backspace}5',
    );
    await submit('Create freeze');
    expect(create.mock.lastCall?.[0].windows).toEqual([
      {
        schedule: '0 17 * * 5',
        duration: '2d',
        timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
      },
    ]);
  });

  it('warns about a schedule that matches either day field', async () => {
    const form = await openForm(apiWith());
    await userEvent.click(form.getByRole('radio', { name: 'Recurring' }));
    await userEvent.click(form.getByLabelText('Use a cron expression'));
    await userEvent.click(form.getByRole('textbox', { name: /^Schedule/ }));
    await userEvent.paste('0 8 1-7 * 1');
    expect(form.getByText(/For the first Monday of the month/)).toBeVisible();
  });

  it('builds a weekly schedule from days and a time', async () => {
    const api = apiWith();
    const form = await openForm(api);
    await userEvent.click(form.getByRole('radio', { name: 'Recurring' }));
    await userEvent.click(form.getByLabelText('Fri'));
    fireEvent.change(form.getByLabelText('Start time'), {
      target: { value: '17:30' },
    });
    await userEvent.type(form.getByLabelText(/^Duration/), '2d');
    await submit('Create freeze');
    expect(api.freezes[0].windows).toMatchObject([{ schedule: '30 17 * * 5' }]);
  });

  it('requires an explicit scope', async () => {
    const api = apiWith();
    const form = await openForm(api, { scope: '' });
    await submit('Create freeze');
    expect(
      form.getByText('Choose which stages this applies to.').closest('p'),
    ).toHaveFocus();
    await userEvent.click(form.getByRole('radio', { name: 'Selected stages' }));
    await submit('Create freeze');
    expect(form.getByText(/^Select at least one environment/)).toBeVisible();
    expect(api.freezes).toEqual([]);
  });

  it('drops the selection when all stages are chosen', async () => {
    const api = apiWith();
    const form = await openForm(api, { scope: 'Selected stages' });
    await userEvent.click(await form.findByRole('checkbox', { name: 'live' }));
    await userEvent.click(form.getByRole('radio', { name: /^All stages/ }));
    await submit('Create freeze');
    expect(api.freezes).toHaveLength(1);
    expect(api.freezes[0].selection).toBeUndefined();
  });

  it('accepts any title', async () => {
    await openForm(apiWith(), { title: '年末' });
    await submit('Create freeze');
    expect(await screen.findByRole('article', { name: '年末' })).toBeVisible();
    expect(screen.getByText('Freeze created: 年末')).toBeVisible();
  });

  it("shows the backend's error at its field", async () => {
    const api = apiWith();
    jest
      .spyOn(api, 'createFreeze')
      .mockRejectedValue(fieldError('reason', 'must not be blank'));
    const form = await openForm(api);
    await submit('Create freeze');
    const reason = form.getByRole('textbox', { name: /^Reason/ });
    await waitFor(() => expect(reason).toHaveFocus());
    expect(reason).toHaveAccessibleDescription(/Must not be blank\./);
    expect(form.queryByRole('alert')).toBeNull();
    await userEvent.type(reason, '!');
    expect(reason).toBeValid();
  });

  it('shows other errors in an alert', async () => {
    const api = apiWith();
    jest.spyOn(api, 'createFreeze').mockRejectedValue(new Error('Timed out.'));
    const form = await openForm(api);
    await submit('Create freeze');
    expect(await form.findByRole('alert')).toHaveTextContent('Timed out.');
  });

  it('reports a new freeze to analytics, without its texts', async () => {
    const onCreated = jest.fn();
    const { actions } = renderOnEntity(
      <NewFreezeDialog
        environments={['live']}
        onClose={jest.fn()}
        onCreated={onCreated}
      />,
      apiWith(),
      { fleet },
    );
    await userEvent.type(await screen.findByLabelText(/^Title/), 'X');
    await userEvent.type(screen.getByLabelText(/^Reason/), 'Y');
    await submit('Create freeze');
    await waitFor(() => expect(onCreated).toHaveBeenCalled());
    expect(actions()).toEqual([{ action: 'freeze', subject: '*' }]);
  });

  it('rejects more components than a freeze can name', async () => {
    const api = apiWith();
    renderOnEntity(
      <NewFreezeDialog
        entityRefs={Array.from({ length: 2001 }, (_, n) => `component:c${n}`)}
        onClose={jest.fn()}
        onCreated={jest.fn()}
      />,
      api,
      { fleet },
    );
    await submit('Create freeze');
    expect(screen.getByText(/^Too many components/)).toBeVisible();
  });
});

it('warns about stages that a freeze skips for lack of an environment', async () => {
  await openForm(new FakePromotionsApi());
  expect(await screen.findByText('Not frozen: cart prod')).toBeVisible();
});

it('waits for the preview, and offers to freeze a skipped environment', async () => {
  const api = apiWith();
  const create = jest.spyOn(api, 'createFreeze');
  const previewFreeze: FleetApi['previewFreeze'] = async scope => ({
    ...(await fleet.previewFreeze(scope)),
    skipped: scope.selection?.environments?.includes('pay')
      ? []
      : [
          {
            entityRef: 'component:default/billing',
            stage: 'prod',
            environment: 'pay',
          },
        ],
  });
  const getFleetChoices = async () => ({
    ...(await fleet.getFleetChoices()),
    environments: [
      { name: 'pay', title: 'Payments' },
      { name: 'live', title: 'Production' },
    ],
  });
  renderPage(
    '/promotions/freezes',
    api,
    {},
    { ...fleet, getFleetChoices, previewFreeze },
  );
  await userEvent.click(await screen.findByText('New freeze'));
  await fill(await screen.findByRole('textbox', { name: /^Title/ }), 'Stop');
  await fill(screen.getByRole('textbox', { name: /^Reason/ }), 'Incident');
  await userEvent.click(screen.getByText('Selected stages'));
  await userEvent.click(await screen.findByText('Production'));
  await screen.findByText('Not frozen: billing prod (Payments)');
  const button = screen.getByText('Create freeze').closest('button')!;
  fireEvent.click(screen.getByText('Also freeze Payments'));
  expect(button).toBeDisabled();
  await submit('Create freeze');
  expect(create.mock.lastCall?.[0].selection).toEqual({
    environments: ['live', 'pay'],
  });
});
