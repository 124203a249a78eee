import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { isEnabled, Person, waitUntilEnabled } from '../Browser';
import { until } from '../Demo';
import { expectEqual, expectTrue } from '../expect';
import { Scenario } from '../Scenario';
import { Versions } from '../Versions';

/**
 * Opens the dialog. Returns a function that confirms it and reads the notice.
 */
async function readyToPromote(user: Person) {
  await user.openPromotions('podinfo');
  await user.press(user.promoteButton('staging'));
  const { page } = user;
  const confirm = page
    .getByRole('dialog')
    .getByRole('button', { name: 'Promote', exact: true });
  await waitUntilEnabled(confirm);
  const notice = page
    .getByRole('status')
    .getByText(/Promoting .+ to staging|to staging is already/);
  return async () => {
    // The notice disappears when the release ends, so start waiting before the
    // click.
    const [text] = await Promise.all([
      notice.first().textContent(),
      confirm.click(),
    ]);
    return text;
  };
}

export const people: Scenario[] = [
  {
    name: 'a guest can view everything but change nothing',
    async run({ demo, person }) {
      const guest = await person('guest');
      await guest.openPromotions('podinfo');
      const { id } = await demo.pipeline('podinfo');
      const board = await demo.board('podinfo');
      for (const stage of board.stages) {
        const button = guest.promoteButton(stage.name);
        if ((await button.count()) > 0) {
          expectEqual(
            await isEnabled(button),
            false,
            `the guest's button of ${stage.name}`,
          );
        }
      }
      const response = await demo.api('guest', `/pipelines/${id}/promotions`, {
        body: { stage: 'dev', freight: board.freight[0].id },
      });
      expectEqual(response.status, 403, 'status for the guest');
    },
  },
  {
    name: 'an owner promotes to staging but not to production',
    async run({ demo, person }) {
      const ada = await person('ada');
      await ada.openPromotions('podinfo');
      const board = await demo.board('podinfo');
      const { id } = board.pipeline;
      const freight = board.stages.find((s: any) => s.name === 'staging')
        .current[0].freight;
      const production = await demo.api('ada', `/pipelines/${id}/promotions`, {
        body: { stage: 'prod', freight },
      });
      expectEqual(production.status, 403, 'status for prod');
      const dry = await demo.api('ada', `/pipelines/${id}/promotions`, {
        body: { stage: 'staging', freight, dryRun: true },
      });
      expectEqual(dry.status, 200, 'status of a dry run for staging');
    },
  },
  {
    name: 'two users promote at once and a third too late: there is one promotion, and all see it',
    releaseOnly: true,
    async run({ demo, person }) {
      const before = await until('podinfo has freight', async () => {
        const board = await demo.board('podinfo');
        return board.freightTotal > 0 && board;
      });
      await demo.release('podinfo');
      const freight: any = await until(
        'new freight is verified in dev',
        async () => {
          const [newest] = (await demo.board('podinfo')).freight;
          return (
            newest.id !== before.freight[0].id &&
            newest.status.verifiedIn.dev &&
            newest
          );
        },
        90_000,
      );
      const rita = await readyToPromote(await person('rita'));
      const ada = await readyToPromote(await person('ada'));
      const rolf = await person('rolf');
      await readyToPromote(rolf);
      const notices = await Promise.all([rita(), ada()]);
      await new Versions(demo, 'podinfo').verified(freight, 'staging');
      const late = rolf.page.getByRole('dialog');
      await late
        .getByText(/was already requested by (Rita Release|Ada Owner)/)
        .waitFor();
      expectEqual(
        await late
          .getByRole('button', { name: 'Promote', exact: true })
          .count(),
        0,
        'Promote buttons in the late dialog',
      );
      expectTrue(
        notices.every(text => text?.includes(freightVersion(freight))),
        `both notices name ${freightVersion(freight)}: ${notices}`,
      );
      expectEqual(
        notices.filter(text => text?.includes('already')).length,
        1,
        'duplicate requests',
      );
      const { id } = await demo.pipeline('podinfo');
      const { body } = await demo.api(
        'rita',
        `/pipelines/${id}/promotions?stage=staging`,
      );
      expectEqual(
        body.items.filter((p: any) => p.freight.includes(freight.id)).length,
        1,
        'promotions',
      );
    },
  },
];
