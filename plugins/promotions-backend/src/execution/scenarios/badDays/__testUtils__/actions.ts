/* User actions and faults that can be applied to a simulation. */
import {
  CreatePromotionRequest,
  Gate,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { ADA, aFreeze } from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import type { Simulation } from './Simulation';
import { Commit, SECOND, Site, Target } from './world';

/** Creates the next version, and returns its number. */
export async function build({ backend, freight }: Simulation): Promise<number> {
  await backend.freight(`${freight.length + 1}.0.0`);
  return freight.length;
}

/** Requests a promotion as a person, who may be refused. */
export async function promote(
  simulation: Simulation,
  site: Site,
  version: number,
  options: Partial<CreatePromotionRequest> = {},
) {
  const { engine, id } = simulation.backend;
  const request = { stage: site.name, freight: simulation.idOf(version) };
  try {
    await engine.createPromotion(id, { ...request, ...options }, ADA);
  } catch (error) {
    if ((error as Error).name !== 'PromotionRefusedError') {
      throw error;
    }
  }
}

/** Promotes despite a freeze, if there is one. */
export async function hotfix(
  simulation: Simulation,
  site: Site,
  version: number,
) {
  const { requirements } = await preview(simulation, site, version);
  const override = requirements
    .filter(({ kind, status }) => kind === 'freeze' && status !== 'Met')
    .map(({ id }) => id);
  const options = override.length > 0 ? { override, reason: 'Hotfix.' } : {};
  await promote(simulation, site, version, options);
}

export async function abort(simulation: Simulation, promotion: Promotion) {
  const site = simulation.site(promotion.stage);
  const version = simulation.versionOf(promotion.freight[0]);
  const isPushed = site.desired?.version === version;
  simulation.note(isPushed ? 'abortAfterPush' : 'abortBeforePush', site.name);
  await simulation.backend.engine.abortPromotion(promotion.id, ADA);
}

export async function reject(
  simulation: Simulation,
  site: Site,
  version: number,
) {
  const { engine, id } = simulation.backend;
  simulation.note('reject', `${site.name} v${version}`);
  site.rejected.add(version);
  const request = { stage: site.name, freight: simulation.idOf(version) };
  await engine.rejectFreight(id, { ...request, reason: 'Broken.' }, ADA);
}

export async function liftHolds({ backend }: Simulation) {
  for (const hold of (await backend.snapshot()).holds) {
    await backend.engine.liftHold(backend.id, hold, ADA);
  }
}

/** Replaces the freeze, if there is one. */
export async function freeze(
  simulation: Simulation,
  site: Site,
  seconds: number,
) {
  const { access, engine, id } = simulation.backend;
  simulation.note('freeze', `${site.name} for ${seconds}s`);
  const to = new Date(simulation.now + seconds * SECOND).toISOString();
  const freezes = [aFreeze('busy', { stages: [site.name], windows: [{ to }] })];
  access.configured = { ...access.configured, freezes };
  await engine.reconcile(id);
}

/** Makes a target unhealthy: whatever it runs, or while it runs `version`. */
export async function breakTarget(
  simulation: Simulation,
  [site, target]: [Site, Target],
  seconds: number,
  version?: number,
) {
  const until = simulation.now + seconds * SECOND;
  target.outage = { until, version };
  await changeHealthUntil(simulation, [site, target], until);
}

/** The controller can neither sync nor assess health. */
export async function cutOffSource(
  simulation: Simulation,
  [site, target]: [Site, Target],
  seconds: number,
) {
  const until = simulation.now + seconds * SECOND;
  simulation.note('unreachable', `${site.name}/${target.name} for ${seconds}s`);
  target.pausedUntil = until;
  target.unknownUntil = until;
  await changeHealthUntil(simulation, [site, target], until);
}

/** Deploys a commit by hand. The controller reverts that later. */
export async function drift(
  simulation: Simulation,
  [site, target]: [Site, Target],
  commit: Commit,
  seconds: number,
) {
  simulation.note('drift', `${site.name}/${target.name} v${commit.version}`);
  target.pausedUntil = simulation.now + seconds * SECOND;
  await simulation.cluster.apply(site, target, commit);
  simulation.cluster.syncSoon(site, target);
}

export async function insertStage(simulation: Simulation) {
  simulation.note('insertStage', 'prod follows qa');
  simulation.sites.splice(1, 0, new Site('qa', simulation.setup));
  await saveDocument(simulation);
}

export async function setGates(
  simulation: Simulation,
  site: Site,
  gates: Gate[],
) {
  simulation.note('setGates', `${site.name} ${gates.map(({ kind }) => kind)}`);
  simulation.gates.set(site, gates);
  await saveDocument(simulation);
}

/** The controller reports its state again under the new name. */
export async function renameTarget(
  simulation: Simulation,
  [site, target]: [Site, Target],
) {
  simulation.note('renameTarget', `${site.name}/${target.name}`);
  target.name = `${target.name}x`;
  target.samples.length = 0;
  await saveDocument(simulation);
  const { running, attempted } = target;
  if (running) {
    simulation.cluster.report(site, target, running, 'Succeeded');
  }
  if (attempted && attempted !== running) {
    simulation.cluster.report(site, target, attempted, 'Failed');
  }
}

/** Only a freeze or an approval may stop a return to a verified version. */
export async function checkWayBack(simulation: Simulation, site: Site) {
  const { verified, rejected, released = 0 } = site;
  const { referee } = simulation;
  for (const version of verified) {
    // Going forward to a version that was rolled back is not going back.
    const isReturn = version <= released || !referee.wasRolledBack(version);
    if (isReturn && !rejected.has(version)) {
      const { requirements } = await preview(simulation, site, version);
      const blocker = requirements.find(
        ({ kind, status }) =>
          !['freeze', 'approval'].includes(kind) &&
          !['Met', 'Overridden'].includes(status),
      );
      simulation.note('wayBack');
      referee.expect(
        !blocker,
        site,
        `cannot return to v${version}. ${blocker?.message}`,
      );
    }
  }
}

async function preview(simulation: Simulation, site: Site, version: number) {
  const { engine, id } = simulation.backend;
  const request = { stage: site.name, freight: simulation.idOf(version) };
  return (await engine.createPromotion(id, { ...request, dryRun: true }, ADA))
    .decision;
}

async function changeHealthUntil(
  simulation: Simulation,
  place: [Site, Target],
  until: number,
) {
  simulation.schedule(until, () => simulation.cluster.pushHealth(...place));
  await simulation.cluster.pushHealth(...place);
}

async function saveDocument({ backend, pipeline, now }: Simulation) {
  await backend.store.savePipelineDocument(
    goodDocument({ pipeline, etag: `${now}`, source: `# ${now}` }),
    new Date(now),
  );
}
