import { CHANGES } from '../releases/changes';
import { Developer } from '../shared/commit';
import { inMinutes } from './calendar';
import { Team } from './Team';
import { until } from './until';

/* The stories of the components that use the template. Each release delays the first start. */

/** The components of the System `shop`. */
export const SHOP = ['inventory', 'cart', 'mailer'];

/** Its second release waits in staging. */
export async function releaseAccounts(team: Team): Promise<void> {
  await shipFirstVersion(team, 'ben');
  await team.at(8, 11);
  await releaseToStaging(team, 'ben', CHANGES[8]);
}

/** A train, two single releases that are rolled back, and a train that waits for its approval. */
export async function releaseShop(teams: Team[]): Promise<void> {
  const [inventory, cart] = teams;
  const { backend } = inventory.company;
  const requestTrain = async (day: number, title: string) => {
    await inventory.at(day, 10);
    const versions = await Promise.all(
      teams.map((team, index) =>
        releaseToStaging(team, 'wanda', CHANGES[day + index]),
      ),
    );
    await inventory.at(day, 14);
    const { id } = await backend
      .as('rolf')
      .createTrain({ system: 'shop', environment: 'production', title });
    return { id, versions };
  };

  await Promise.all(teams.map(team => shipFirstVersion(team, 'wanda')));
  const { id, versions } = await requestTrain(9, 'Shop, gift cards');
  await until(
    'the train',
    async () => (await backend.as('guest').getTrain(id)).state === 'released',
  );
  await releaseAndRollBack(inventory, 5, {
    freight: versions[0],
    reason: 'Latency doubled in production.',
  });
  await releaseAndRollBack(cart, 2, {
    freight: versions[1],
    reason: 'Carts lose items after sign-in.',
  });

  await backend.as('pia').createPolicy({
    name: 'shop-release',
    entities: { 'spec.system': 'shop' },
    environments: ['production'],
    gates: [
      {
        name: 'release',
        approval: { from: ['group:default/release-managers'] },
      },
    ],
  });
  await requestTrain(1, 'Shop, weekly release');
}

async function shipFirstVersion(team: Team, developer: Developer) {
  const freight = await team.firstVersion();
  await team.reaches(freight, 'dev');
  await team.promote(developer, { stage: 'staging', freight });
  await team.promote('rita', { stage: 'prod', freight });
}

async function releaseToStaging(
  team: Team,
  developer: Developer,
  change: string,
) {
  const freight = await team.release(developer, change);
  await team.reaches(freight, 'dev');
  await team.promote(developer, { stage: 'staging', freight });
  return freight;
}

async function releaseAndRollBack(
  team: Team,
  day: number,
  rollback: { freight: string; reason: string },
) {
  await team.at(day, 11);
  const freight = await releaseToStaging(team, 'wanda', CHANGES[day + 2]);
  await team.at(day, 14);
  await team.promote('rita', { stage: 'prod', freight });
  await team.company.clock.until(inMinutes(30 + day));
  await team.promote('sam', { stage: 'prod', ...rollback });
}
