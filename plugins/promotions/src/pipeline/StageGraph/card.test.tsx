import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeCondition,
  makeDecision,
  makeFreeze,
  makeOverride,
  makePromotion,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { findRequest, openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

async function card(prod: Partial<BoardStage>) {
  renderOnEntity(<Stages />, new FakePromotionsApi(guardedBoard(prod)));
  return within(await screen.findByRole('article', { name: 'prod' }));
}

const now = (prod: Partial<BoardStage>) =>
  openPanel(new FakePromotionsApi(guardedBoard(prod)), 'prod', {
    view: 'Status',
  });

const pending = makePromotion('prod', 'calm-fox', {
  phase: 'Pending',
  requestedBy: BOB,
  message: 'Waits for its turn.',
});

describe('StageCard', () => {
  it('explains why a large change is not promoted automatically', async () => {
    const manualReason = 'The next version needs a manual promotion.';
    const prod = await card({
      autoPromotion: { enabled: true, reason: 'none', message: manualReason },
      suggestion: makeDecision('prod', 'calm-fox'),
    });
    expect(prod.getByText(manualReason)).toBeVisible();
  });

  it('shows the environment, and who can promote if the user cannot', async () => {
    const prod = await card({
      environment: {
        name: 'production',
        title: 'Production',
        owners: ['group:default/release'],
        reason: 'It works on prod, which belongs to Production.',
      },
      contacts: { promote: ['group:default/sre'], override: [] },
      permissions: permissions(),
      suggestion: makeDecision('prod', 'calm-fox'),
    });
    expect(prod.getByText('Production')).toBeVisible();
    expect(prod.getByText(/You do not have permission/)).toHaveTextContent(
      /Contact: \S*sre\.$/,
    );
  });
});

describe('NowTab', () => {
  it('shows the source freight and reason of an automatic rollback', async () => {
    const why =
      'prod is rolled back from 6.6.0 to 6.5.1. 6.6.0 failed in prod.';
    const prod = await now({
      lastPromotion: makePromotion('prod', 'quiet-heron', {
        phase: 'Succeeded',
        trigger: 'policy',
        rollbackOf: 'id-of-calm-fox',
        reason: '6.6.0 failed in prod.',
      }),
      conditions: [
        makeCondition('prod', 'RolledBack', {
          reason: 'Promoted',
          freight: 'id-of-calm-fox',
          message: why,
        }),
      ],
      holds: [
        {
          stage: 'prod',
          origin: 'app',
          by: 'policy:safe',
          at: ago(5),
          reason: why,
        },
      ],
    });
    expect(prod.getByText(/^prod was rolled back to 6.5.1/)).toBeVisible();
    // Shown once, although the hold has the same reason.
    expect(prod.getByText(/6.6.0 failed in prod/)).toBeVisible();
    // The stage has no automatic promotion.
    expect(prod.queryByText(/paused|resume/i)).toBeNull();
    expect(prod.queryByText(/RolledBack/)).not.toBeInTheDocument();
  });

  it('shows a refused automatic rollback only while it applies', async () => {
    const prod = await now({
      conditions: [
        makeCondition('prod', 'RolledBack:app', {
          status: 'False',
          reason: 'NotPossible',
          freight: 'id-of-calm-fox',
          message:
            'It is not rolled back: no other freight was verified there.',
        }),
        makeCondition('prod', 'RolledBack:config', {
          status: 'False',
          reason: 'Over',
          freight: 'id-of-quiet-heron',
        }),
      ],
    });
    expect(
      prod.getByText(
        /from 6.6.0: It is not rolled back: no other freight was verified/,
      ),
    ).toBeVisible();
    expect(prod.queryByText(/6.5.1, /)).not.toBeInTheDocument();
  });

  it('shows the source freight of a pending rollback', async () => {
    const prod = await now({
      queue: [
        makePromotion('prod', 'quiet-heron', {
          phase: 'Pending',
          rollbackOf: 'id-of-calm-fox',
        }),
      ],
    });
    expect(prod.getByText(/rollback from 6.6.0/)).toBeVisible();
  });

  it('shows active and upcoming freezes', async () => {
    const prod = await now({
      freezes: [
        makeFreeze('year-end'),
        makeFreeze('outage', { windows: [{}], reason: 'The shop is down.' }),
        makeFreeze('fair', { windows: [{ from: ago(-60 * 47) }] }),
        makeFreeze('over', { windows: [{ to: ago(5) }] }),
      ],
    });
    const freezes = within(prod.getByRole('list', { name: 'Freezes of prod' }));
    expect(
      freezes.getAllByRole('listitem').map(item => item.textContent),
    ).toEqual([
      expect.stringMatching(
        /^Frozen: year-end for another (2 hr|1 hr 59 min)Nobody is there to fix it\.$/,
      ),
      'Frozen: outage until endedThe shop is down.',
      expect.stringMatching(/^Freeze fair starts in 1 day 2[23] hrNobody/),
    ]);
  });

  it('lists the requests, each with its request view', async () => {
    const prod = await now({ queue: [pending] });
    expect(prod.getByRole('region', { name: 'Requests' })).toHaveTextContent(
      /6.6.0Waiting.*Waits for its turn.Requested by bob/,
    );
    await userEvent.click(
      prod.getByRole('button', { name: /^Details of the request/ }),
    );
    expect((await findRequest()).getByText('1 of 2 approved')).toBeVisible();
  });

  it('shows the policies and why automatic promotion is off', async () => {
    const prod = await now({
      autoPromotion: {
        enabled: false,
        policy: 'prod-by-hand',
        reason: 'policy',
        message: 'The policy prod-by-hand promotes nothing here.',
      },
      autoRollback: {
        enabled: true,
        policy: 'go-back',
        message: 'To avoid this, set `continueOnError` on the step.',
      },
    });
    expect(
      prod.getByText(/^Manual promotion by policy prod-by-hand/),
    ).toBeVisible();
    expect(
      prod.getByText('The policy prod-by-hand promotes nothing here.'),
    ).toBeVisible();
    expect(
      prod.getByText(/^Automatic rollback by policy go-back/),
    ).toBeVisible();
    expect(prod.getByText('continueOnError').tagName).toBe('CODE');
  });

  it('shows overrides and the reason of a hold', async () => {
    const prod = await now({
      overrides: [makeOverride('office-hours')],
      holds: [
        {
          stage: 'prod',
          origin: 'app',
          by: BOB,
          at: ago(3),
          reason: 'Until the fair is over.',
        },
      ],
    });
    expect(prod.getByText('1 requirement overridden')).toBeVisible();
    expect(prod.getByText(/bob.*Until the fair is over/)).toBeVisible();
  });
});
