import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { FORGES } from './lib/forges';
import { startPortal } from './lib/startPortal';

const TIMEOUT_MS = 60_000;
const OUTAGE = { status: 502, body: { message: 'Server Error' } };

type World = Awaited<ReturnType<typeof start>>;

async function start(strategy: object) {
  const forge = await FORGES.GitHub();
  const prod = { strategy: 'pull-request', ...strategy };
  const portal = await startPortal(forge, { prod });
  forge.repo.requiresReview = true;
  forge.repo.mergeableState = 'blocked';
  /** Promotes a version, and waits until its card asks for the merge. */
  const propose = async (freight: string, options = {}) => {
    const count = forge.countPullRequests();
    const id = await portal.promote('prod', freight, options);
    await until(async () => {
      const [{ findings = [] }] = await portal.readStages();
      return (
        forge.countPullRequests() > count &&
        findings.some(it => it.kind === 'waitingForMerge')
      );
    }, TIMEOUT_MS);
    return id;
  };
  return { forge, portal, propose };
}

async function play(strategy: object, story: (world: World) => Promise<void>) {
  const world = await start(strategy);
  await story(world).finally(async () => {
    await world.portal.stop();
    await world.forge.stop();
  });
}

it.concurrent(
  'rolls back the version that was merged while the API was down',
  () =>
    play({}, async ({ forge, portal, propose }) => {
      const good = await portal.release('1.0.0');
      const first = await propose(good);
      await forge.repo.merge(1);
      await portal.awaitEnd(first);
      await propose(await portal.release('1.1.0'));

      forge.api.intercept = () => OUTAGE;
      await forge.repo.merge(2);
      await portal.refresh();
      const offered = await until(async () => {
        const { stages, freight } = await portal.readBoard();
        return freight.find(it => it.id === stages[0].rollback?.freight);
      }, TIMEOUT_MS);
      expect(offered.alias).toBe(good);

      const rollback = await portal.promote('prod', good, { rollback: true });
      await until(
        async () => (await portal.readStages())[0].promotion?.id === rollback,
        TIMEOUT_MS,
      );
      forge.api.intercept = () => undefined;
      await until(async () => forge.countPullRequests() === 3, TIMEOUT_MS);
      await forge.repo.merge(3);
      await portal.awaitEnd(rollback);

      const { freight } = await portal.readBoard();
      const marked = freight.filter(it => it.status.rolledBackFrom?.prod);
      expect(marked.map(it => displayVersion(it))).toEqual(['1.1.0']);
    }),
);

it.concurrent(
  'closes the pull request of an aborted promotion after an outage',
  () =>
    play({}, async ({ forge, portal, propose }) => {
      const promotion = await propose(await portal.release('1.0.0'));

      forge.api.intercept = moment =>
        moment === 'before' ? OUTAGE : undefined;
      await portal.abort(promotion);
      forge.api.intercept = () => undefined;

      expect(forge.listStates()).toEqual(['open']);
      await until(async () => forge.listStates()[0] === 'closed', TIMEOUT_MS);
      await until(async () => {
        const [{ conditions }] = await portal.readStages();
        return conditions.some(it => it.reason === 'Closed');
      });
    }),
);

it.concurrent.each([{}, { merge: true }])(
  'fails if the target branch of the pull request is changed, with %j',
  strategy =>
    play(strategy, async ({ forge, portal, propose }) => {
      const promotion = await propose(await portal.release('1.0.0'));

      await forge.repo.git('branch', 'next', 'main');
      forge.repo.pulls[0].base = 'next';

      expect(await portal.awaitEnd(promotion)).toMatchObject({
        phase: 'Failed',
        message: expect.stringContaining('was moved to branch "next"'),
      });
      expect(forge.listStates()).toEqual(['open']);
    }),
);

it.concurrent.each([{}, { merge: true }])(
  'closes a pull request whose version a person has committed, with %j',
  strategy =>
    play(strategy, async ({ forge, portal, propose }) => {
      const promotion = await propose(await portal.release('1.0.0'));

      await forge.commit({ 'prod.yaml': 'tag: 1.0.0\n' });
      await portal.refresh();

      expect(await portal.awaitEnd(promotion)).toMatchObject({
        phase: 'Succeeded',
        message: expect.not.stringContaining('Step'),
      });
      expect(forge.listStates()).toEqual(['closed']);
      await until(
        async () =>
          (await portal.readStages())[0].findings?.[0].kind === 'committed',
      );
      await propose(await portal.release('1.1.0'));
    }),
);

it.concurrent(
  'notices at once that a person has committed another version while a pull request waits',
  () =>
    play({}, async ({ forge, portal, propose }) => {
      const first = await propose(await portal.release('1.0.0'));
      await forge.repo.merge(1);
      await portal.awaitEnd(first);
      await propose(await portal.release('1.1.0'));

      await forge.commit({ 'prod.yaml': 'tag: 1.0.1\n' });
      await portal.refresh();

      await until(async () =>
        (await portal.readStages())[0].findings?.some(
          it => it.kind === 'changedOutside',
        ),
      );
      expect(forge.listStates()).toEqual(['closed', 'open']);
    }),
);
