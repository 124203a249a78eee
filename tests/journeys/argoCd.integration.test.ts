/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['runJourney'] }] */
import { ArgoCd } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { until } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import { ArgoCdTarget } from './lib/ArgoCdTarget';
import {
  JOURNEY_TIMEOUT_MS,
  runJourney,
  toTeam,
  verified,
} from './lib/Journey';
import { StartTarget } from './lib/Target';
import { playAdoption } from './stories/adoption';
import { playRollbackInGit } from './stories/rollbackInGit';
import { playTakeover } from './stories/takeover';

jest.setTimeout(JOURNEY_TIMEOUT_MS);

let argoCd: ArgoCd;
let api: { url: string; token: string };

beforeAll(async () => {
  argoCd = await ArgoCd.start();
  const { url, tokens } = await argoCd.startSecureApi();
  api = { url, token: tokens.promotions };
});
afterAll(() => argoCd?.stop());

const target: StartTarget<ArgoCdTarget> = (component, git) =>
  ArgoCdTarget.start(argoCd, component, git);
const overApi: typeof target = (component, git) =>
  ArgoCdTarget.start(argoCd, component, git, api);

const STAGING = { stage: 'staging', origin: 'default' };

/** The outcome of a rollback in dev's cluster. */
function undoneInDev(promoted: string, runs: string) {
  const says = new RegExp(`[Rr]unning ${runs}, expected ${promoted}`);
  return {
    dev: { runs, label: 'Drifted', says, revertedByHand: promoted },
    notified: toTeam('drift', new RegExp(runs)),
  };
}

it.concurrent(
  'adoption without the Kubernetes plugin: rolls the first release back to an unlisted version',
  () =>
    runJourney(
      { name: 'adoption', target: overApi, overlays: { staging: null } },
      playAdoption,
    ),
);

it.concurrent('takeover: goes from watching to owning production', () =>
  runJourney({ name: 'takeover', target, isWatching: true }, playTakeover),
);

it.concurrent('incident: ships no version that was rolled back in git', () =>
  runJourney({ name: 'incident', target }, playRollbackInGit),
);

it.concurrent(
  'incident: ships no version that was rolled back in the cluster',
  () =>
    runJourney(
      { name: 'cluster', target, job: 'PreSync' },
      async (journey, world) => {
        const { git, client, pipelineId } = world;
        await journey.publish('1.0.0');
        await client.setHold(pipelineId, STAGING);
        await journey.step(
          'CI publishes 1.1.0 while staging is on hold',
          () => world.publish('1.1.0'),
          { dev: verified('1.1.0') },
        );

        await journey.step(
          "The owner rolls back in Argo CD's history",
          () => world.target.rollBackInHistory('dev'),
          undoneInDev('1.1.0', '1.0.0'),
        );
        await journey.step('The hold ends', () =>
          client.liftHold(pipelineId, STAGING),
        );

        await journey.publish('1.2.0');
        await journey.step(
          "The owner undoes the rollout, and the migration's pod stays",
          () => world.target.undoRollout('dev'),
          undoneInDev('1.2.0', '1.0.0'),
        );
        await journey.step('Another team commits', async () => {
          await git.commit({ 'README.md': 'Deployments\n' });
          await world.target.refresh('dev');
        });
      },
    ),
);

it.concurrent(
  'autoscaler: verifies releases beside finished pods, and without pods',
  () =>
    runJourney(
      { name: 'autoscaler', target, job: 'CronJob' },
      async (journey, world) => {
        await world.target.runCronJob('dev');
        await journey.publish('1.1.0');
        await journey.step('The autoscaler scales dev up', () =>
          world.target.scale('dev', 2),
        );

        await journey.step(
          'Dev scales up during the next rollout, and staging scales to zero',
          async () => {
            await world.git.setReplicas('staging', 0);
            world.target.setUnready('dev', '1.2.0');
            await world.publish('1.2.0');
            await until(async () =>
              /^dev .* Deploying/m.test(await world.cli('status')),
            );
            await world.target.scale('dev', 3);
            world.target.setUnready('dev');
          },
          {
            dev: verified('1.2.0'),
            staging: { runs: '1.2.0', label: 'Deployed' },
          },
        );
      },
    ),
);
