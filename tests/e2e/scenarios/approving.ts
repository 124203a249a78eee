import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { Person } from '../Browser';
import { Demo, until } from '../Demo';
import { expectEqual, expectMatch, expectTrue, untilMatch } from '../expect';
import { expectInView } from '../firstScreen';
import { Story } from '../Scenario';
import { Versions } from '../Versions';

export const approving: Story = {
  name: 'a frozen production needs two approvals and an override, and records each step',
  async run({ demo, person, input }) {
    const billing = new Versions(demo, 'billing');
    const freight = await billing.notYetIn('prod');
    const version = freightVersion(freight);
    const freezeName = `closing-${input}`;
    const ada = await person('ada');
    const rita = await person('rita');
    const rolf = await person('rolf');
    const sam = await person('sam');
    await billing.verified(freight, 'staging');
    const { id } = await demo.pipeline('billing');

    // An owner requests the promotion. It stays pending and shows the missing
    // approvals.
    await ada.openPromotions('billing');
    await ada.press(ada.button(`Request promotion of ${version} to prod`));
    const request = ada.page.getByRole('dialog');
    await ada.type(request.getByRole('textbox'), `Invoices need ${version}.`);
    await ada.press(request.getByRole('button', { name: 'Request approval' }));
    const approvals = ada
      .stage('prod')
      .getByRole('listitem')
      .filter({ hasText: /Approvals|Not approved yet/ });
    await ada.stage('prod').getByText('Requested by').waitFor();
    await approvals.getByText('0 of 2').waitFor();
    expectEqual(await approvals.getByRole('button').count(), 0, 'its buttons');

    // Neither the requester nor other non-approvers can approve it.
    for (const user of ['ada', 'ben', 'sam', 'guest']) {
      const refused = await demo.api(user, `/pipelines/${id}/approvals`, {
        body: {
          stage: 'prod',
          freight: freight.id,
          gate: 'payments/release',
          decision: 'approve',
        },
      });
      expectEqual(refused.status, 403, `status for ${user}`);
    }

    // Release managers are notified. Wait for the notification first, because
    // one that arrives while the page is open is shown twice.
    await linkSentTo(demo, 'rita', freight.id);
    await rita.open('/notifications');
    await rita.page.getByText(`${version} needs approval for prod.`).waitFor();
    await rita.page
      .getByText(`Requested by Ada Owner: Invoices need ${version}.`)
      .waitFor();

    // One release manager reviews the change from the card, and approves it.
    await rita.openPromotions('billing');
    const approve = `Approve ${version} for prod (release)`;
    await rita.press(rita.button(`Review ${version} for prod (release)`));
    await expectInView(rita, [approve, `Reject ${version} for prod (release)`]);
    await rita.press(rita.button(approve));
    await rita.button(approve).waitFor({ state: 'detached' });
    await approvals.getByText('1 of 2').waitFor();

    // Production is frozen. The page shows the freeze, and the promotion keeps
    // waiting.
    await sam.open('/promotions/freezes');
    await sam.press(sam.button('New freeze'));
    const freeze = sam.page.getByRole('dialog');
    const field = (name: string) =>
      freeze.getByRole('textbox', { name, exact: true });
    await sam.type(field('Title'), freezeName);
    await sam.type(field('Reason'), 'The books are being closed.');
    await sam.press(freeze.getByRole('radio', { name: 'Selected stages' }));
    // The matrix shows Billing under Production, but its environment is Payments.
    const production = freeze.getByRole('checkbox', {
      name: 'Production',
      exact: true,
    });
    await sam.press(production);
    await expectInView(sam, ['Also freeze Payments']);
    await sam.press(production);
    await sam.type(field('Stage names'), 'prod');
    await sam.type(field('Search components'), 'billing');
    await sam.press(
      freeze.getByRole('checkbox', { name: 'Billing', exact: true }),
    );
    await freeze.getByText(/^1 stage of 1 pipeline/).waitFor();
    await sam.press(sam.button('Create freeze'));
    await sam.page.getByText(`Freeze created: ${freezeName}`).waitFor();
    await ada.stage('prod').getByText(`Frozen: ${freezeName}`).waitFor();
    const refused = await demo.api('rita', `/pipelines/${id}/promotions`, {
      body: { stage: 'prod', freight: freight.id, dryRun: true },
    });
    expectEqual(
      statusesOf(refused.body.decision)[`freeze/${freezeName}`],
      'Unmet',
      'the freeze',
    );

    // The change calendar blocks it too. One override with one reason covers
    // both.
    await demo.setChanges('billing', false);
    await sam.openPromotions('billing');
    await sam.openStage('prod', 'Requirements');
    await sam.press(sam.button(`Override requirements for ${version} in prod`));
    const overrideDialog = sam.page.getByRole('dialog', {
      name: /^Override requirements/,
    });
    const calendar = overrideDialog.getByRole('checkbox', {
      name: /change-calendar/,
    });
    await sam.press(calendar);
    await sam.type(
      overrideDialog.getByRole('textbox', { name: /^Reason/ }),
      urgency(version),
    );
    await sam.press(sam.button('Override and request'));
    await overrideDialog.waitFor({ state: 'detached' });
    await ada.stage('prod').getByText('2 requirements overridden').waitFor();

    // The second release manager follows the link and gives the last missing
    // approval.
    await rolf.open(await linkSentTo(demo, 'rolf', freight.id));
    await rolf.press(rolf.button(approve));
    await rolf.button(approve).waitFor({ state: 'detached' });
    const prod = await billing.verified(freight, 'prod');
    await demo.setChanges('billing', true);
    await ada.stage('prod').getByText(version).first().waitFor();

    // The promotion's page shows the decision that started it.
    const { promotionId } = prod.current[0];
    await ada.open(`/promotions/runs/${promotionId}`);
    await ada.page.getByText(urgency(version)).first().waitFor();
    await expectTimeline(demo, freight.id, freezeName);
    await expectHistoryPanel(ada, version, freezeName);

    // The freeze still applies to everything else.
    await sam.open('/promotions/freezes');
    await sam.press(sam.button(`End freeze ${freezeName}`));
    await sam.press(sam.button('End freeze'));
    await until('the freeze is over', async () => {
      const stage = await demo.stage('billing', 'prod');
      return stage.freezes.length === 0;
    });
    await ada.page
      .getByText(`The freeze ${freezeName} no longer applies to prod.`)
      .first()
      .waitFor();

    // The calendar still shows the freeze and the release that overrode it.
    const day = prod.current[0].since.slice(0, 10);
    await ada.open(
      `/promotions/calendar?entityRef=component:billing&timeZone=UTC&day=${day}`,
    );
    await ada.page
      .getByRole('listitem')
      .filter({ hasText: `Frozen: ${freezeName}` })
      .getByText('Ended or edited')
      .waitFor();
    await ada.page
      .getByRole('link', { name: `Billing ${version} to prod` })
      .waitFor();
  },
};

/** Waits for the approval notification and returns its link. */
export function linkSentTo(
  demo: Demo,
  user: string,
  freight: string,
): Promise<string> {
  return until(`${user} is notified of the request`, async () => {
    const { body } = await demo.api(user, '/?topic=approval-wanted', {
      plugin: 'notifications',
    });
    const items: Array<{ payload: { link: string; description?: string } }> =
      body.notifications;
    return items.find(
      ({ payload }) =>
        payload.link.includes(freight) &&
        payload.description?.includes('Requested by'),
    )?.payload.link;
  });
}

function urgency(version: string): string {
  return `The tax office asks for ${version} today.`;
}

function statusesOf(decision: any): Record<string, string> {
  return Object.fromEntries(
    decision.requirements.map((r: any) => [r.id, r.status]),
  );
}

/**
 * Checks that the timeline has every step with its actor, and the recorded
 * decision.
 */
async function expectTimeline(demo: Demo, freight: string, freezeName: string) {
  const entries = await demo.timeline('billing', { stage: 'prod', freight });
  const items = entries.reverse();
  const remaining = items.map(({ kind, actor }) => `${kind} by ${actor}`);
  const steps = [
    'promotion.created by user:default/ada',
    'gate.approved by user:default/rita',
    'gate.overridden by user:default/sam',
    'gate.approved by user:default/rolf',
    'promotion.started by promotions',
    'promotion.succeeded by user:default/ada',
    'stage.verified by promotions',
  ];
  for (const step of steps) {
    const found = remaining.indexOf(step);
    expectTrue(found >= 0, `${step} comes next in ${remaining.join(', ')}`);
    remaining.splice(0, found + 1);
  }
  const started = items.find(({ kind }) => kind === 'promotion.started');
  const { requirements } = started?.data.decision;
  const requirement = (name: string) =>
    requirements.find((r: any) => r.id === name);
  expectEqual(
    requirement(`freeze/${freezeName}`).status,
    'Overridden',
    'the freeze',
  );
  expectMatch(requirement(`freeze/${freezeName}`).message, /tax office/);
  expectEqual(requirement('payments/release').status, 'Met', 'the approval');
  expectEqual(
    requirement('payments/release')
      .approval.approvals.map((a: any) => a.by)
      .sort()
      .join(),
    'user:default/rita,user:default/rolf',
    'the approvers',
  );
  expectEqual(
    requirement('change-calendar').status,
    'Overridden',
    'the calendar',
  );
  expectMatch(requirement('change-calendar').message, /tax office/);
  expectEqual(requirement('payments-database').status, 'Met', 'the lock');
}

/**
 * Checks that the stage's history shows every step, and why the promotion was
 * allowed.
 */
async function expectHistoryPanel(
  person: Person,
  version: string,
  freezeName: string,
) {
  await person.openPromotions('billing');
  await person.openStage('prod', 'History');
  const panel = person.page.getByRole('dialog');
  await person.press(panel.getByRole('switch', { name: 'Show all events' }));
  const entries = person.page
    .getByRole('list', { name: 'History of prod, newest first' })
    .getByRole('listitem');
  const steps: Array<[string, string]> = [
    [
      `The promotion of ${version} to prod was requested. It starts once all requirements are met.`,
      'Ada Owner',
    ],
    [
      `Approved ${version} for prod under the requirement payments/release.`,
      'Rita Release',
    ],
    [
      `The freeze ${freezeName} now applies to prod: The books are being closed.`,
      'Sam SRE',
    ],
    [urgency(version), 'Sam SRE'],
    [
      `Approved ${version} for prod under the requirement payments/release.`,
      'Rolf Release',
    ],
    [`The promotion of ${version} to prod started.`, 'Promotions'],
  ];
  // Display names load from the catalog asynchronously.
  for (const [what, who] of steps) {
    await entries
      .filter({ hasText: what })
      .filter({ hasText: who })
      .first()
      .waitFor();
  }
  const texts = (await entries.allInnerTexts()).reverse();
  const order = steps.map(([what, who]) =>
    texts.findIndex(text => text.includes(what) && text.includes(who)),
  );
  expectEqual(
    order.join(),
    [...order].sort((a, b) => a - b).join(),
    'the order of the steps',
  );
  const started = entries.filter({
    hasText: `The promotion of ${version} to prod started.`,
  });
  await person.press(
    started.getByRole('button', { name: /^Requirements at start/ }),
  );
  await untilMatch(
    started,
    /Freeze: closing[^]*Reason: The tax office asks for/,
  );
  await untilMatch(started, /Approval: release[^]*2 of 2 approved/);
  await untilMatch(started, /Rita Release approved/);
  await untilMatch(started, /Rolf Release approved/);
  // The panel fits a phone, with every tab visible.
  const { width, height } = person.page.viewportSize()!;
  await person.page.setViewportSize({ width: 380, height });
  await until('the panel has been resized', async () => {
    const cut = await person.page
      .getByRole('dialog', { name: 'Stage prod' })
      .evaluate(element => [
        element.scrollWidth - element.clientWidth,
        ...[...element.querySelectorAll('[role="tab"]')].map(tab =>
          Math.max(0, tab.getBoundingClientRect().right - window.innerWidth),
        ),
      ]);
    expectEqual(Math.max(...cut), 0, 'overflow at 380 px');
    return true;
  });
  await person.page.setViewportSize({ width, height });
}
