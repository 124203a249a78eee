import { Journey, verified, waitsForMerge } from '../lib/Journey';
import { World } from '../lib/World';

/** Rolls the first release back to an unlisted version. Staging's overlay must have no tag. */
export async function playAdoption(journey: Journey, world: World) {
  await journey.step('The team declares its pipeline', () => {}, {
    // The registry has no image yet.
    dev: { runs: '1.0.0', label: 'No new versions can arrive' },
    staging: { runs: '1.0.0', label: 'Not promoted', mayBeUnknown: true },
  });
  await journey.publish('1.1.0');
  await journey.release('1.1.0');

  await journey.step(
    'The developer requests a rollback',
    () => world.cli('rollback', 'prod', '--request'),
    {
      notified: [/^approver approval-wanted: .*1.0.0/],
    },
  );
  await journey.step('The approver approves it', () => world.approve(), {
    prod: { runs: '1.1.0', label: 'Waiting for merge' },
    notified: waitsForMerge('1.0.0'),
  });
  await journey.step('A reviewer merges it', () => world.git.merge(), {
    prod: verified('1.0.0'),
    notified: [
      /^owner rolled-back: .*1.0.0/,
      /^developer promotion-ended: .*1.0.0/,
    ],
  });
}
