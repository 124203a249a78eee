import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  FleetApi,
  Train,
  TrainMember,
  TrainPlan,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { FakePromotionsApi } from '../__testUtils__/FakePromotionsApi';
import { renderOnEntity, renderPage } from '../__testUtils__/render';
import { NewTrainDialog } from './NewTrainDialog';

const versions = (version: string) => [{ id: version, origin: 'app', version }];

const place = (name: string) => ({
  id: `${name}/prod`,
  pipeline: { id: name, name, entityRef: `component:default/${name}` },
  stage: 'prod',
  freight: versions('2.0.0'),
  replaces: versions('1.0.0'),
});

const member = (
  name: string,
  wave: number,
  more: Partial<TrainMember>,
): TrainMember => ({
  ...place(name),
  wave,
  state: 'ready',
  actions: [],
  ...more,
});

const STOPPED: Train = {
  id: 'T1',
  title: 'Week 2',
  environment: 'prod',
  requestedBy: 'user:default/jane',
  createdAt: '2026-12-01T12:00:00Z',
  state: 'stopped',
  isPartlyReleased: true,
  message: 'Stopped at api: The pods crash.',
  waitsFor: ['api/prod'],
  hiddenMembers: 1,
  actions: ['rollBack'],
  members: [
    member('db', 1, { state: 'released' }),
    member('api', 2, { state: 'failed', actions: ['retry', 'replace'] }),
    member('web', 3, {
      state: 'needsApproval',
      promotionId: 'P3',
      plan: 'shown',
      actions: ['approve'],
    }),
  ],
};

const planOf = (rows: TrainPlan['rows']): TrainPlan => ({
  environment: 'prod',
  title: 'Week 2',
  digest: 'digest',
  rows,
});

function open(fleet: Partial<FleetApi>) {
  renderPage(
    '/promotions/trains/T1',
    new FakePromotionsApi(),
    {},
    { getTrain: async () => STOPPED, ...fleet },
  );
}

const press = async (text: string) =>
  userEvent.click(await screen.findByText(text));

describe("a train's page", () => {
  it('shows each wave, what has stopped the train, and that it is partly released', async () => {
    open({});

    expect(
      await screen.findByText('Stopped at api: The pods crash.'),
    ).toBeVisible();
    expect(screen.getByText('Partly released')).toBeVisible();
    expect(
      screen.getByText('It has 1 more member that you cannot view.'),
    ).toBeVisible();
    expect(screen.getAllByRole('article').map(it => it.textContent)).toEqual([
      expect.stringMatching(/db.*Released.*1\.0\.0.*2\.0\.0/),
      expect.stringMatching(/api.*Failed.*RetryReplace version/),
      expect.stringMatching(/web.*Needs approval/),
    ]);
  });

  it('approves the plan that it has shown', async () => {
    const approveTrain = jest.fn().mockResolvedValue(STOPPED);
    open({ approveTrain });

    await press('Review and approve');
    await press('Approve 1');

    expect(approveTrain).toHaveBeenCalledWith('T1', {
      decision: 'approve',
      members: [{ id: 'web/prod', promotionId: 'P3', plan: 'shown' }],
    });
  });

  it('rolls back with a mark for the member that has failed', async () => {
    const rollBackTrain = jest.fn().mockResolvedValue(STOPPED);
    const rows = [
      { ...place('api'), status: 'member' as const, wave: 1, hasFailed: true },
      { ...place('db'), status: 'member' as const, wave: 2 },
    ];
    open({ rollBackTrain, previewTrainRollback: async () => planOf(rows) });

    await press('Roll back');
    await press('Roll back 2');

    expect(rollBackTrain).toHaveBeenCalledWith('T1', {
      leaveOut: [],
      mark: ['api/prod'],
    });
  });
});

it('requests a new train only after its blocked member is left out', async () => {
  const createTrain = jest.fn().mockResolvedValue(STOPPED);
  const previewTrain = async ({ members = [] }: TrainRequest) =>
    planOf([
      { ...place('db'), status: 'member', wave: 1 },
      members.some(it => it.leaveOut)
        ? { ...place('api'), status: 'leftOut' }
        : { ...place('api'), status: 'refused', message: 'It is rejected.' },
    ]);
  renderOnEntity(
    <NewTrainDialog
      scope={{ system: 'shop' }}
      environments={['prod']}
      onClose={() => {}}
    />,
    {},
    { fleet: { previewTrain, createTrain } },
  );

  expect(await screen.findByText('It is rejected.')).toBeVisible();
  const submit = screen.getByText('Request release of 1').closest('button')!;
  expect(submit).toBeDisabled();
  await userEvent.click(
    within(screen.getByRole('dialog')).getByLabelText(/^Include api/),
  );
  await waitFor(() => expect(submit).toBeEnabled());
  await userEvent.click(submit);

  expect(createTrain.mock.calls[0][0]).toMatchObject({
    system: 'shop',
    digest: 'digest',
    members: [{ pipeline: 'api', leaveOut: true }],
  });
});
