/* What happened to each component. The tour in packages/app starts where these end. */
import { inMinutes, minutesAgo, upcomingWeekend, WORKDAYS } from './calendar';
import { Company, Team } from './Team';
import { until } from './until';

export type Story = (team: Team) => Promise<void>;

/** Follows the GitOps recipe. Ends with a request that waits for Rita's approval. */
const orders: Story = async team => {
  const { gitUrl, backend, clock } = team.company;
  const stage = 'prod';
  const ship = async (freight: string, day: number, pull: number) => {
    await team.reaches(freight, 'staging');
    await team.at(day, 14);
    await team.request('rolf', { stage, freight });
    await backend.as('rita').approve(team.pipelineId, {
      stage,
      freight,
      gate: 'release/release',
      decision: 'approve',
    });
    await until(`pull request #${pull} of orders`, async () => {
      const response = await fetch(`${gitUrl}/git/orders-deploy/pull/${pull}`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: '{}',
      });
      return response.ok;
    });
    await team.reaches(freight, stage);
  };
  await ship(await team.firstVersion(), WORKDAYS, 1);
  await team.at(11, 11);
  await ship(await team.release('ben', 'Add partial cancellations'), 11, 2);
  await clock.until(minutesAgo(45));
  const newest = await team.release(
    'ada',
    'Fix the status of split shipments',
    'Add tracking',
  );
  await team.reaches(newest, 'staging');
  await team.request('rolf', {
    stage,
    freight: newest,
    reason: 'Weekly release.',
  });
};

/** Ends with a new version in dev. */
const podinfo: Story = async team => {
  const ship = async (freight: string, day: number) => {
    await team.reaches(freight, 'dev');
    await team.at(day, 11);
    await team.promote('ada', { stage: 'staging', freight });
    await team.at(day, 14);
    await team.promote('rita', { stage: 'prod', freight });
  };
  await ship(await team.firstVersion(), WORKDAYS);
  await team.at(14, 14);
  await ship(await team.release('ben', 'Add the pod name to /info'), 13);
  await team.at(4, 11);
  await ship(await team.release('ada', 'Fix uptime after a restart'), 4);
  await team.company.clock.until(minutesAgo(45));
  const newest = await team.release(
    'ada',
    'Update the Go toolchain',
    'Fix the content type of /version',
    'Add the region to /info',
  );
  await team.reaches(newest, 'dev');
};

/** Ends with a new version that is unhealthy in staging-b. */
const checkout: Story = async team => {
  const ship = async (freight: string, day: number) => {
    await team.reaches(freight, 'staging-a');
    await team.reaches(freight, 'staging-b');
    await team.at(day, 14);
    // The gate of prod needs a health check from after the skipped time.
    await team.until('prod to be ready', async () => {
      const { decision } = await team.company.backend
        .as('rolf')
        .createPromotion(team.pipelineId, {
          stage: 'prod',
          freight,
          dryRun: true,
        });
      return decision.verdict === 'Eligible';
    });
    await team.promote('rolf', { stage: 'prod', freight });
  };
  team.target('staging-b').broken = false;
  await ship(await team.firstVersion(), WORKDAYS);
  await team.at(3, 11);
  await ship(
    await team.release(
      'ada',
      'Add payment by gift card',
      'Fix rounding in order totals',
    ),
    3,
  );
  await team.company.clock.until(minutesAgo(20));
  team.target('staging-b').breaksOnRollout = true;
  const newest = await team.release(
    'ben',
    'Validate postal codes by country',
    'Add saved payment methods',
  );
  await team.reaches(newest, 'staging-a');
  const stagingB = async () => {
    const api = team.company.backend.as('guest');
    const { stages } = await api.getBoard(team.pipelineId);
    return stages.find(({ name }) => name === 'staging-b')!;
  };
  await team.until('staging-b to fail', async () =>
    (await stagingB()).conditions.some(
      ({ type, status, freight }) =>
        type === 'Healthy' && status === 'False' && freight === newest,
    ),
  );
  // Otherwise the running demo would report the incident.
  await team.company.clock.until(inMinutes(2));
  await team.until('the incident', async () => (await stagingB()).run?.problem);
};

/** Ends after an automatic rollback, with the fix in staging. */
const search: Story = async team => {
  const { clock, services } = team.company;
  const ship = async (freight: string, day: number) => {
    await team.reaches(freight, 'staging');
    await team.at(day, 14);
    await team.promote('rita', { stage: 'prod', freight });
  };
  services.cluster.state.setChatAvailable('search', true);
  await ship(await team.firstVersion(), WORKDAYS);
  await team.at(10, 11);
  const good = await team.release('wanda', 'Add filters for size and color');
  await ship(good, 9);

  await team.at(2, 14);
  const bad = await team.release('wanda', 'Add typo tolerance to queries');
  await team.reaches(bad, 'staging');
  await team.at(1, 14);
  team.target('us').smokeFailing = true;
  await team.promote('rolf', { stage: 'prod', freight: bad }, 'Failed');
  team.target('us').smokeFailing = false;
  // The grace period of the rollback policy.
  clock.skip(5_000);
  await team.reaches(good, 'prod');
  services.cluster.state.setChatAvailable('search', false);

  await clock.until(minutesAgo(130));
  const fix = await team.release('wanda', 'Fix timeouts in fuzzy matching');
  await team.reaches(fix, 'staging');
};

/** Has a failed deployment, which was rolled back manually and then fixed. */
const ledger: Story = async team => {
  const { clock, backend } = team.company;
  const soak = async (freight: string, day: number) => {
    await team.reaches(freight, 'staging');
    await clock.until(inMinutes(1));
    await team.until('the soak time', async () => {
      const api = backend.as('guest');
      const { status } = await api.getFreight(team.pipelineId, freight);
      return 'approved-for-prod' in status.verifiedIn;
    });
    await team.at(day, 14);
    return { stage: 'prod', freight };
  };
  const good = await team.firstVersion();
  await team.promote('rita', await soak(good, WORKDAYS));

  await team.at(8, 11);
  const bad = await team.release('ben', 'Add multi-currency journal entries');
  team.target('prod').failing = true;
  await team.promote('rita', await soak(bad, 7), 'Failed');
  team.target('prod').failing = false;
  await clock.until(inMinutes(25));
  await team.promote('sam', {
    stage: 'prod',
    freight: good,
    rollback: true,
    reason: 'The migration times out on the production database.',
  });

  await team.at(6, 11);
  const fix = await team.release(
    'ben',
    'Run the currency migration in batches',
  );
  await team.promote('rolf', await soak(fix, 6));
};

/** Ends with a request that waits for Rita's approval. */
const billing: Story = async team => {
  const { clock, backend } = team.company;
  const stage = 'prod';
  const approve = (user: string, freight: string, comment?: string) =>
    backend.as(user).approve(team.pipelineId, {
      stage,
      freight,
      comment,
      gate: 'payments/release',
      decision: 'approve',
    });
  const request = async (freight: string, reason: string) => {
    await team.reaches(freight, 'staging');
    await clock.until(inMinutes(15));
    await team.request('ada', { stage, freight, reason });
    await clock.until(inMinutes(35));
    await approve('rolf', freight, 'Checked the sample invoices in staging.');
  };
  const ship = async (freight: string, day: number, reason: string) => {
    await request(freight, reason);
    await team.at(day, 14);
    await approve('rita', freight);
    await team.reaches(freight, stage);
  };
  await ship(await team.firstVersion(), WORKDAYS, 'Regular release.');
  await team.at(17, 11);
  const reminders = await team.release('ada', 'Add payment reminders');
  await ship(reminders, 16, 'Requested by the finance team.');
  await clock.until(minutesAgo(190));
  const newest = await team.release(
    'ada',
    'Show the order number on invoices',
    'Fix VAT on partial refunds',
  );
  await request(newest, 'Needed before the next invoice run.');
};

/** The stories of the components that have their own pipeline document. */
export const stories: Record<string, Story> = {
  orders,
  podinfo,
  checkout,
  search,
  ledger,
  billing,
};

export async function planFreeze({ clock, backend }: Company): Promise<void> {
  await clock.until(minutesAgo(190));
  await backend.as('sam').createFreeze({
    name: 'sale-weekend',
    title: 'Sale weekend',
    reason: 'No production changes during peak traffic.',
    selection: { environments: ['production', 'payments'] },
    windows: [upcomingWeekend()],
  });
}
