import {
  CatchUpPlan,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  baselineDestination,
  findHold,
  hasAutoPromotion,
  LostRelease,
  reportAbout,
  versionIn,
  versionsIn,
  withAdoption,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { EngineSnapshot, PipelineAccess } from '../../engine/changePipeline';
import { withUnlistedFreight } from '../../engine/commands/freight/createFreight';
import { hold } from '../../engine/commands/holds/holds';
import { currentWatches } from '../probes/healthChecks';
import { Release, StageGap } from './findLostReleases';

type Changes = Pick<CatchUpPlan, 'adoptions' | 'created' | 'unsettled'>;

/** Computes the snapshot after catching up, and describes how it differs. */
export async function planAdoptions(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  gaps: Map<string, StageGap>,
  by: { actor: string; now: Date },
): Promise<{ next: EngineSnapshot; changes: Changes }> {
  const changes: Changes = { adoptions: [], created: [], unsettled: [] };
  let next = snapshot;
  const nameOf = (id: string) => versionIn(next, id);
  for (const stage of snapshot.pipeline.stages) {
    const {
      releases: lost = [],
      unsettled = [],
      hasOutsideChange,
    } = gaps.get(stage.name) ?? {};
    const note = (message: string) =>
      changes.unsettled.push({ stage: stage.name, message });
    unsettled.forEach(note);
    for (const [origin, found] of lost) {
      const releases: LostRelease[] = [];
      for (const { freight, artifacts, committedAt, commits } of found) {
        const stored = artifacts
          ? await withUnlistedFreight(
              access,
              next,
              { origin, artifacts },
              by.now,
              committedAt,
            )
          : { id: freight, snapshot: next };
        next = stored.snapshot;
        releases.push({ freight: stored.id, commits });
      }
      const last = { ...found.at(-1)!, freight: releases.at(-1)!.freight };
      const outdatedTargets = findOutdatedTargets(next, stage, last);
      outdatedTargets.forEach(target =>
        note(
          `${target} has not reported since ${nameOf(
            last.freight,
          )} was committed. Check what it runs, and send its event again.`,
        ),
      );
      const destination = baselineDestination(stage, uses =>
        access.registry.steps.get(uses),
      );
      const from = next.current.find(
        it => it.stage === stage.name && it.origin === origin,
      )?.freight;
      const adoption = {
        stage,
        origin,
        releases,
        destination,
        outdatedTargets,
        hasOutsideChange,
      };
      const adopted = withAdoption(next, adoption, by);
      next = adopted.next;
      const key = { stage: stage.name, origin };
      if (
        adopted.hasGoneBack &&
        hasAutoPromotion(next, stage) &&
        !findHold(next, stage.name, origin)
      ) {
        next = hold(next, {
          ...key,
          by: by.actor,
          at: by.now.toISOString(),
          reason: `It went back to ${nameOf(last.freight)} after the backup.`,
          after: 'rollback',
        });
      }
      // Rebuilds of one tag get their aliases.
      const ids = releases.map(it => it.freight);
      const versions = versionsIn(next, from ? [from, ...ids] : ids);
      changes.adoptions.push({
        ...key,
        from: from && versions[0],
        versions: versions.slice(-ids.length),
        commit: last.commits.at(0)?.commit,
        rolledBack: adopted.rolledBack.map(nameOf),
        paused: findHold(next, stage.name, origin) !== undefined,
      });
    }
  }
  const existing = new Set(snapshot.freight.map(({ id }) => id));
  changes.created = next.freight
    .filter(({ id }) => !existing.has(id))
    .map(({ id }) => nameOf(id));
  return { next, changes };
}

/** A watch corrects its target's report after a restore, but lost events are not repeated. */
function findOutdatedTargets(
  snapshot: EngineSnapshot,
  stage: Stage,
  { freight, committedAt = '' }: Release,
): string[] {
  const watches = currentWatches(snapshot).filter(
    it => it.stage === stage.name,
  );
  const isWatched = (sender = '') =>
    watches.some(({ watch }) => sender.startsWith(`${watch.uses}:`));
  return snapshot.targets
    .filter(it => it.stage === stage.name && !isWatched(it.sender))
    .filter(it => it.receivedAt < committedAt && !reportAbout(it, freight))
    .map(({ target }) => target);
}
