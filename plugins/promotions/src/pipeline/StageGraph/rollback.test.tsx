import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  JANE,
  makeApprovalRequirement,
  makeCondition,
  makeDecision,
  makePromotion,
  makeRequirement,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const ROLL_BACK = { name: 'Roll back to 6.5.0 in prod' };
const REASON = 'prod is unhealthy: HTTP 503.';

const freeze = makeRequirement('freeze/end', {
  kind: 'freeze',
  status: 'Waiting',
  until: ago(-60),
  details: { freeze: { title: 'Year end' } },
});

const contacts = {
  promote: ['group:default/sre'],
  override: ['group:default/admins'],
};

/** 6.5.1 is unhealthy in production, where 6.5.0 was good. */
function unhealthy(prod: Partial<BoardStage> = {}, blockers?: Requirement[]) {
  const rollback = makeDecision('prod', 'brave-otter', blockers);
  const health = { status: 'False', message: 'HTTP 503' };
  const api = new FakePromotionsApi(
    guardedBoard({
      conditions: [makeCondition('prod', 'Healthy', health)],
      environment: { name: 'production', owners: ['group:default/release'] },
      suggestion: makeDecision('prod', 'quiet-heron'),
      rollback,
      ...prod,
    }),
  );
  api.decisions = [rollback];
  return api;
}

async function card(api: FakePromotionsApi) {
  renderOnEntity(<Stages />, api);
  return within(await screen.findByRole('article', { name: 'prod' }));
}

async function confirm(name: string) {
  const button = await screen.findByRole('button', { name });
  await waitFor(() => expect(button).toBeEnabled());
  await userEvent.click(button);
}

describe('an unhealthy stage', () => {
  it('rolls back after a confirmation of what leaves and what returns', async () => {
    const api = unhealthy();
    const create = jest.spyOn(api, 'createPromotion');
    const { actions } = renderOnEntity(<Stages />, api);
    const button = await screen.findByRole('button', ROLL_BACK);
    expect(button).toHaveAttribute('data-variant', 'primary');
    await userEvent.click(button);
    expect(await screen.findByRole('dialog')).toHaveTextContent(
      /Leaves6.5.1.*Returns6.5.0/,
    );
    expect(create.mock.calls.every(([, { dryRun }]) => dryRun)).toBe(true);

    await confirm('Roll back');
    expect(actions()).toMatchObject([{ action: 'roll-back', subject: 'prod' }]);
    expect(create.mock.lastCall?.[1]).toEqual({
      expect: 'start',
      request: true,
      stage: 'prod',
      rollback: true,
      seen: ['id-of-quiet-heron'],
      freight: 'id-of-brave-otter',
      reason: REASON,
    });
  });

  it('has the same sentence and button in its panel', async () => {
    const panel = await openPanel(unhealthy(), 'prod', { view: 'Status' });
    expect(panel.getByText(REASON)).toBeVisible();
    expect(panel.getByRole('button', ROLL_BACK)).toBeVisible();
  });

  it('leads to the override during a freeze', async () => {
    const api = unhealthy({ permissions: permissions('promote', 'override') }, [
      freeze,
    ]);
    const prod = await card(api);
    expect(prod.getByTestId('incident')).toHaveTextContent(
      /Frozen: Year end.*Roll back to/,
    );
    await userEvent.click(prod.getByRole('button', ROLL_BACK));
    expect(await screen.findByText('Override and roll back')).toBeVisible();
    expect(screen.getByRole('textbox', { name: /Reason/ })).toHaveValue(REASON);
  });

  it('requests an override from those who can grant it', async () => {
    const api = unhealthy({ permissions: permissions('promote'), contacts }, [
      makeRequirement('upstream', { message: 'Verified in staging.' }),
      makeRequirement('freeze/later', { kind: 'freeze', message: 'In June.' }),
      {
        ...freeze,
        status: 'Unmet',
        until: undefined,
        message: 'No deployments.',
      },
    ]);
    const create = jest.spyOn(api, 'createPromotion');
    const prod = await card(api);
    await userEvent.click(prod.getByRole('button', ROLL_BACK));
    expect(
      (await screen.findByText('Notifies:')).parentElement,
    ).toHaveTextContent(/admins$/);
    const dialog = screen.getByRole('dialog');
    expect(dialog).toHaveTextContent('Year end');
    expect(dialog).not.toHaveTextContent(/Verified in staging|In June/);

    await confirm('Request rollback');

    expect(create.mock.lastCall?.[1]).toMatchObject({ requestOverride: true });
    expect(await prod.findByText('Needs override: 6.5.0')).toBeVisible();
    expect(prod.queryByRole('button', ROLL_BACK)).toBeNull();
  });

  it.each([
    ['its requester', JANE, 0],
    ['another user', 'user:default/bob', 1],
  ])(
    'has Roll back for %s only if that may make the approval attainable',
    async (_, requestedBy, count) => {
      const request = makePromotion('prod', 'brave-otter', {
        phase: 'Pending',
        requestedBy,
        request: { state: 'needsOverride', since: ago(1) },
        rollback: { from: ['id-of-quiet-heron'] },
      });
      const prod = await card(
        unhealthy({ permissions: permissions('promote'), queue: [request] }, [
          makeApprovalRequirement({ unattainable: true }),
        ]),
      );
      await act(() => jest.advanceTimersByTimeAsync(1000));
      expect(prod.getByText('Needs override: 6.5.0')).toBeVisible();
      await userEvent.click(prod.getByText('Investigate'));
      const panel = within(await screen.findByRole('dialog'));
      expect(panel.queryAllByRole('button', ROLL_BACK)).toHaveLength(count);
    },
  );

  it('lets an administrator finish a requested rollback', async () => {
    const request = makePromotion('prod', 'brave-otter', {
      phase: 'Pending',
      request: {
        state: 'needsOverride',
        since: ago(1),
        requirements: [freeze.id],
      },
      rollback: { from: ['id-of-quiet-heron'] },
    });
    const api = unhealthy(
      { permissions: permissions('override'), queue: [request] },
      [freeze],
    );
    const override = jest.spyOn(api, 'overrideGates');
    await userEvent.click(
      (await card(api)).getByRole('button', { name: /^Review the request/ }),
    );
    await confirm('Override and roll back');
    expect(override.mock.lastCall?.[1]).toMatchObject({
      promotionId: request.id,
    });
  });

  it('says that an approval cannot be met', async () => {
    const approval = makeApprovalRequirement({ unattainable: true });
    const prod = await card(unhealthy({ contacts }, [approval]));
    expect(prod.getByTestId('incident')).toHaveTextContent('cannot be met');
    await userEvent.click(prod.getByRole('button', ROLL_BACK));
    expect(await screen.findByText(/^Needs an override/)).toBeVisible();
    expect(screen.queryByText(/Starts automatically/)).toBeNull();
  });

  it('leads to the request if the rollback needs approval', async () => {
    const prod = await card(unhealthy({}, [makeApprovalRequirement()]));
    await userEvent.click(prod.getByRole('button', ROLL_BACK));
    expect(await screen.findByText('Request rollback')).toBeVisible();
  });

  it('says who can help if the user may not promote', async () => {
    const prod = await card(
      unhealthy({ permissions: permissions(), contacts }),
    );
    expect(prod.queryByRole('button', ROLL_BACK)).toBeNull();
    await userEvent.click(prod.getByText('Investigate'));
    expect(
      await screen.findByText(/^Ask a user who can promote to prod/),
    ).toHaveTextContent(/sre\.$/);
  });
});

describe('a user who may only promote', () => {
  it.each([
    ['can', { after: 'rollback' as const }, 1],
    ['cannot', {}, 0],
  ])('%s resume automation after the pause %j', async (_, cause, count) => {
    const hold = {
      stage: 'prod',
      origin: 'app',
      by: 'user:default/bob',
      at: ago(1),
    };
    const prod = await card(
      unhealthy({
        permissions: permissions('promote'),
        autoPromotion: { enabled: true, message: '' },
        holds: [{ ...hold, ...cause }],
      }),
    );
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    expect(
      screen.queryAllByRole('menuitem', { name: 'Resume automation' }),
    ).toHaveLength(count);
    expect(prod.queryByText('Resume automation')).toBeNull();
  });
});
