import {
  CatchUpPlan,
  compareFreight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  baselineDestination,
  findHold,
  hasAutoPromotion,
  permissionToLift,
  reportAbout,
  versionIn,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { LostRelease, withAdoption } from '../../planner/pass/state/adoption';
import { withBaseline } from '../../planner/pass/state/freight';
import { withUnlistedFreight } from '../../engine/commands/freight/createFreight';
import { hold, resume } from '../../engine/commands/holds/holds';
import { currentWatches } from '../probes/healthChecks';
import { UnrecordedRelease, StageGap } from './findLostReleases';
import { listUnusedApprovals } from './listUnusedApprovals';
import { NamedVersion } from './readBranch';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

type Changes = Pick<CatchUpPlan, 'adoptions' | 'created' | 'unsettled'>;

interface Context {
  access: PipelineAccess;
  actor: string;
  now: Date;
}

/** The lost releases of one origin in one stage. */
interface Trail extends Pick<StageGap, 'hasOutsideChange'> {
  stage: Stage;
  origin: string;
  found: UnrecordedRelease[];
}

/** Computes the snapshot after catching up, and describes how it differs. */
export async function planAdoptions(
  context: Context,
  snapshot: EngineSnapshot,
  gaps: Map<string, StageGap>,
): Promise<{ next: EngineSnapshot; changes: Changes }> {
  const changes: Changes = { adoptions: [], created: [], unsettled: [] };
  let next = snapshot;
  for (const stage of snapshot.pipeline.stages) {
    const gap = gaps.get(stage.name);
    const messages = [...(gap?.unsettled ?? [])];
    for (const [origin, found] of gap?.releases ?? []) {
      const adopted = await adopt(context, next, {
        ...gap,
        stage,
        origin,
        found,
      });
      next = adopted.next;
      changes.adoptions.push(adopted.description);
      messages.push(...adopted.unsettled);
    }
    messages.push(...listUnusedApprovals(next, stage));
    changes.unsettled.push(
      ...messages.map(message => ({ stage: stage.name, message })),
    );
  }
  const existing = new Set(snapshot.freight.map(({ id }) => id));
  changes.created = next.freight
    .filter(({ id }) => !existing.has(id))
    .map(({ id }) => versionIn(next, id));
  return { next, changes };
}

async function adopt(context: Context, snapshot: EngineSnapshot, trail: Trail) {
  const { access, now } = context;
  const { stage, origin, found, hasOutsideChange } = trail;
  let next = snapshot;
  const store = async (
    { freight, artifacts }: NamedVersion,
    writtenAt?: string,
  ) => {
    const stored = artifacts
      ? await withUnlistedFreight(
          access,
          next,
          { origin, artifacts },
          now,
          writtenAt,
        )
      : { id: freight, snapshot: next };
    next = stored.snapshot;
    return stored.id;
  };
  const destination = baselineDestination(stage, uses =>
    access.registry.steps.get(uses),
  );
  let from = next.current.find(
    it => it.stage === stage.name && it.origin === origin,
  )?.freight;
  const [{ replaced, committedAt: replacedAt }] = found;
  // The stage's first promotion is among the lost ones.
  if (!from && replaced && replacedAt) {
    from = await store(replaced);
    next = withBaseline(
      next,
      { stage: stage.name, freight: from },
      { replacedAt, destination },
    );
  }
  const releases: LostRelease[] = [];
  for (const release of found) {
    const freight = await store(release, release.committedAt);
    releases.push({ freight, commits: release.commits });
  }
  const last = { ...found.at(-1)!, ...releases.at(-1)! };
  const outdatedTargets = findOutdatedTargets(next, stage, last);
  const adopted = withAdoption(
    next,
    { stage, origin, releases, destination, outdatedTargets, hasOutsideChange },
    context,
  );
  next = withPause(context, adopted.next, trail, { ...last, ...adopted });
  // Rebuilds of one tag get their aliases.
  const ids = releases.map(it => it.freight);
  const versions = versionsIn(next, from ? [from, ...ids] : ids);
  const description = {
    stage: stage.name,
    origin,
    from: from && versions[0],
    versions: versions.slice(-ids.length),
    commit: last.commits.at(0)?.commit,
    rolledBack: adopted.rolledBack.map(id => versionIn(next, id)),
    paused: findHold(next, stage.name, origin) !== undefined,
  };
  const unsettled = outdatedTargets.map(
    target =>
      `${target} has not reported since ${versions.at(
        -1,
      )} was committed. Check what it runs, and send its event again.`,
  );
  return { next, description, unsettled };
}

/** Pauses a stage that went back. Releasing the newest version ends the pause after a rollback. */
function withPause(
  { actor, now }: Context,
  snapshot: EngineSnapshot,
  { stage, origin, hasOutsideChange }: Trail,
  last: { freight: string; isLower: boolean },
): EngineSnapshot {
  const key = { stage: stage.name, origin };
  const existing = findHold(snapshot, stage.name, origin);
  if (last.isLower) {
    const reason = `It went back to ${versionIn(
      snapshot,
      last.freight,
    )} after the backup.`;
    return existing || !hasAutoPromotion(snapshot, stage)
      ? snapshot
      : hold(snapshot, {
          ...key,
          by: actor,
          at: now.toISOString(),
          reason,
          after: 'rollback',
        });
  }
  const [newest] = snapshot.freight
    .filter(it => it.origin === origin)
    .sort(compareFreight);
  const hasRecovered =
    existing &&
    permissionToLift(existing) === 'promote' &&
    newest.id === last.freight &&
    !hasOutsideChange;
  return hasRecovered ? resume(snapshot, key, { ref: actor }, now) : snapshot;
}

/** A watch corrects its target's report after a restore, but lost events are not repeated. */
function findOutdatedTargets(
  snapshot: EngineSnapshot,
  stage: Stage,
  { freight, committedAt = '' }: UnrecordedRelease,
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
