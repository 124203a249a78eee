import { Journey, toTeam, verified } from '../lib/Journey';
import { World } from '../lib/World';

const STAGING = { stage: 'staging', origin: 'default' };

/** Reverts dev by hand, first the tag and then the digest. */
export async function playRollbackInGit(journey: Journey, world: World) {
  const { git, client, pipelineId, service } = world;
  await journey.publish('1.0.0');
  await client.setHold(pipelineId, STAGING);
  await journey.step(
    'CI publishes 1.1.0 while staging is on hold',
    () => world.publish('1.1.0'),
    { dev: verified('1.1.0') },
  );

  const says = /digest still selects 1.1.0/;
  await journey.step(
    'The owner sets the tag back, and leaves the digest',
    async () => {
      await git.editImage('dev', { newTag: '1.0.0' });
      await world.target.sync('dev');
    },
    {
      dev: {
        runs: '1.1.0',
        label: 'Change had no effect',
        says,
        wayBack: '1.0.0',
      },
      notified: toTeam('changed-outside', says),
    },
  );
  await journey.step('The hold ends', () =>
    client.liftHold(pipelineId, STAGING),
  );

  await journey.step(
    'The owner reverts the digest too',
    async () => {
      await git.editImage('dev', {
        digest: service.buildOf('1.0.0')!.digest,
      });
      await world.target.sync('dev');
    },
    {
      dev: {
        runs: '1.0.0',
        label: 'Changed outside Promotions',
        says: /changed dev to 1.0.0/,
        revertedByHand: '1.1.0',
      },
      notified: toTeam('changed-outside', /dev to 1.0.0/),
    },
  );
}
