/*
 * Fills an empty data directory with simulated history: runs the real backend
 * and the demo services on a clock that starts weeks ago. Started by
 * scripts/lib/history.mjs, with the arguments of the backend.
 */
import { freePorts } from '@promotions/testkit/net';
import { inspect } from 'node:util';
import { components } from '../components';
import { startServices } from '../services';
import { addresses, readSettings } from '../shared/settings';
import { HistoryBackend, startBackend } from './backend';
import { workday, WORKDAYS } from './calendar';
import { deployReviews } from './hostedStory';
import { SimulatedClock } from './SimulatedClock';
import { planFreeze, stories } from './stories';
import { Team } from './Team';
import { releaseAccounts, releaseShop, SHOP } from './templatedStories';
import { until } from './until';

async function main(): Promise<void> {
  const clock = new SimulatedClock(workday(WORKDAYS, 8));
  clock.install();
  const settings = readSettings(process.env);
  // Not the demo's port, where clients would take this backend for the demo.
  const [port] = await freePorts(1);
  const services = await startServices(settings, {
    backendUrl: `http://127.0.0.1:${port}`,
    pollMs: 200,
    deployMs: [0, 0],
    smokeMs: 0,
  });
  const backend = await startBackend(port);
  const company = { backend, services, clock, gitUrl: addresses(settings).git };

  const ids = await readPipelines(backend, [
    ...components.map(({ name }) => name),
    'reviews',
    'pricing',
  ]);
  const teamOf = (name: string) =>
    new Team(company, name, ids.get(`component:default/${name}`)!);
  await clock.run([
    ...Object.entries(stories).map(
      ([name, story]) =>
        () =>
          story(teamOf(name)),
    ),
    () => releaseAccounts(teamOf('accounts')),
    () => releaseShop(SHOP.map(teamOf)),
    () => deployReviews(company, ids.get('component:default/reviews')!),
    () => planFreeze(company),
  ]);

  // Anything that is left in the outbox would be sent as a notification later.
  await until('the queues to drain', async () => {
    const { queues } = await backend.as('guest').getHealth();
    return (
      queues.every(({ waiting }) => waiting === 0) &&
      services.cluster.state.events.every(({ state }) => state === 'sent')
    );
  });
  await backend.stop();
  await services.stop();
}

/** Waits for the catalog, and returns the pipeline IDs by entity ref. */
async function readPipelines(backend: HistoryBackend, names: string[]) {
  return until('the pipelines', async () => {
    await backend.readDocuments();
    const { items } = await backend.as('guest').listPipelines({ limit: 100 });
    const ids = new Map(items.map(({ entityRef, id }) => [entityRef, id]));
    return names.every(name => ids.has(`component:default/${name}`)) && ids;
  });
}

let isComplete = false;
// Backstage exits with 0 on a signal, which must not count as success.
process.on('exit', () => {
  process.exitCode = isComplete ? 0 : 1;
});
main()
  .then(() => {
    isComplete = true;
  })
  .catch(error => process.stderr.write(`${inspect(error)}\n`))
  .finally(() => process.exit());
