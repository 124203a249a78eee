import { Gate } from '@promotions/backstage-plugin-promotions-common';
import { Random } from '../../../steps/__testUtils__/random';
import * as act from './actions';
import { checkNoSilence } from './liveness';
import type { Simulation } from './Simulation';
import { Defect, SECOND, Setup, Site, Target } from './world';

const DEFECTS: Defect[] = [
  'failsBeforePush',
  'failsAfterPush',
  'failsToSync',
  'failsVerification',
  'unhealthy',
];

const GATES: Gate[] = [
  { kind: 'wait', name: 'soak', duration: 90 * SECOND },
  { kind: 'noUpstreamFailure', name: 'upstream-ok' },
];

/** Seconds between two actions. Short pauses interrupt promotions. */
const PAUSES = [1, 3, 8, 8, 20, 45, 90, 90, 170];

type Action = (simulation: Simulation, place: [Site, Target]) => Promise<void>;

export function randomSetup(random: Random): Setup {
  return {
    targets: random.pick([1, 2]),
    requiredTargets: random.pick(['any', 'all']),
    monitoring: random.pick(['pushed', 'labeled', 'polled']),
    automatic: random.pick([['dev'], ['dev', 'qa', 'prod']]),
  };
}

const release: Action = async (simulation, [site]) => {
  const { random, freight, sites } = simulation;
  if (!random.once(3)) {
    const { defects } = random.pick([site, sites[0]]);
    defects.set(freight.length + 1, random.pick(DEFECTS));
  }
  await act.liftHolds(simulation);
  await act.build(simulation);
};

const promoteNewest: Action = async (simulation, [site]) => {
  const { sites, freight } = simulation;
  const upstream = sites[sites.indexOf(site) - 1]?.verified ?? [freight.length];
  await act.promote(simulation, site, Math.max(1, ...upstream), {
    request: true,
  });
};

const promoteAny: Action = async (simulation, [site]) => {
  const { random, freight } = simulation;
  const version = Math.max(1, freight.length - random.below(4));
  await act.promote(simulation, site, version, { request: true });
};

const abortRelease: Action = async (simulation, place) => {
  const { random, referee, sites } = simulation;
  if (sites.every(site => referee.open(site).length === 0)) {
    await release(simulation, place);
    await simulation.wait(random.pick([2, 8]));
  }
  const [promotion] = sites.flatMap(site => referee.open(site));
  if (promotion) {
    await act.abort(simulation, promotion);
  }
};

const requestDuringFreeze: Action = async (simulation, [site]) => {
  await act.freeze(simulation, site, simulation.random.pick([70, 200]));
  if (simulation.random.once(3)) {
    return;
  }
  const version = await act.build(simulation);
  await simulation.wait(site.name === 'dev' ? 1 : 50);
  await act.promote(simulation, site, version, { request: true });
  await act.build(simulation);
  await simulation.wait(site.name === 'dev' ? 1 : 50);
  await act.hotfix(simulation, site, version + 1);
};

const breakVersion: Action = (simulation, place) =>
  act.breakTarget(simulation, place, 400, place[1].running?.version);

/** A version that worked cannot be promoted or synced again for a while. */
const breakWayBack: Action = async (simulation, place) => {
  const { random, now } = simulation;
  const [{ defects, released = 1 }] = place;
  const version = released - random.below(2);
  if (!defects.has(version)) {
    defects.set(version, random.pick(DEFECTS.slice(0, 3)));
    simulation.schedule(now + 300 * SECOND, async () => {
      defects.delete(version);
    });
  }
  await (version === released ? release : breakVersion)(simulation, place);
};

const flap: Action = async (simulation, place) => {
  for (let flaps = 0; flaps < 3; flaps++) {
    await act.breakTarget(simulation, place, simulation.random.pick([5, 40]));
    await simulation.wait(45);
  }
};

const breakEverything: Action = (simulation, place) =>
  act.breakTarget(simulation, place, simulation.random.pick([70, 300]));

const cutOffSource: Action = (simulation, place) =>
  act.cutOffSource(simulation, place, simulation.random.pick([30, 200]));

const drift: Action = async (simulation, place) => {
  const { random } = simulation;
  const earlier = place[0].commits.slice(0, -1);
  if (earlier.length > 0) {
    const seconds = random.pick([20, 200]);
    await act.drift(simulation, place, random.pick(earlier), seconds);
  }
};

const reject: Action = (simulation, [site]) => {
  const version = 1 + simulation.random.below(simulation.freight.length);
  return act.reject(simulation, site, version);
};

const editPipeline: Action = (simulation, place) => {
  const { random, sites } = simulation;
  if (sites.length === 2 && random.once(3)) {
    return act.insertStage(simulation);
  }
  return random.once(2)
    ? act.renameTarget(simulation, place)
    : act.setGates(simulation, sites.at(-1)!, [random.pick(GATES)]);
};

/** The last release meets a fault that reports nothing and never ends. */
async function releaseIntoSilence(simulation: Simulation) {
  const { random, sites, freight } = simulation;
  const [site] = sites;
  const fault = random.pick([
    'hangsAfterPush',
    'hangsInVerification',
    'controllerLost',
  ] as const);
  simulation.note(fault, site.name);
  if (fault === 'controllerLost') {
    site.targets.forEach(target => (target.pausedUntil = Infinity));
  } else {
    site.defects.set(freight.length + 1, fault);
  }
  await act.liftHolds(simulation);
  await act.build(simulation);
}

/** An action that is listed twice is twice as likely. */
const ACTIONS = [
  release,
  release,
  release,
  release,
  promoteNewest,
  promoteNewest,
  promoteAny,
  promoteAny,
  abortRelease,
  abortRelease,
  requestDuringFreeze,
  flap,
  breakVersion,
  breakEverything,
  cutOffSource,
  drift,
  reject,
  breakWayBack,
  editPipeline,
  editPipeline,
];

/** Releases two good versions, plays random actions, and lets things settle. */
export async function playRandomDay(simulation: Simulation, actions: number) {
  const { random, sites } = simulation;
  for (const version of [1, 2]) {
    await act.build(simulation);
    await simulation.wait(60);
    await act.promote(simulation, simulation.site('prod'), version);
  }
  for (let played = 0; played < actions; played++) {
    await simulation.wait(random.pick(PAUSES));
    const site = random.pick(sites);
    await random.pick(ACTIONS)(simulation, [site, random.pick(site.targets)]);
    if (random.once(8)) {
      await act.checkWayBack(simulation, site);
    }
  }
  await simulation.wait(60);
  if (random.once(2)) {
    await releaseIntoSilence(simulation);
  }
  await simulation.wait(180);
  await act.checkWayBack(simulation, simulation.site('prod'));
  await checkNoSilence(simulation);
}
