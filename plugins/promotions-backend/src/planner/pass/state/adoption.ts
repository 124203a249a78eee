import {
  CurrentFreight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  PipelineSnapshot,
  withMark,
  versionIn,
  assessMove,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from './appended';
import { withBaseline } from './freight';
import { moveFreight } from './stays';

/** A version that a stage received after the database's backup. */
export interface LostRelease {
  freight: string;
  /** Empty if only the targets report it. */
  commits: NonNullable<CurrentFreight['adoptedFrom']>;
}

/** The releases of one origin in one stage that the database lacks. */
export interface Adoption {
  stage: Stage;
  origin: string;
  /** Oldest first. */
  releases: LostRelease[];
  /** See `baselineDestination`. */
  destination: string;
  /** Targets whose stored reports predate the last release. */
  outdatedTargets: string[];
  /** Whether a commit by hand has followed the releases, and still needs its pause. */
  hasOutsideChange?: boolean;
}

/**
 * Records lost releases as stays without a promotion, a run or a verification.
 * A version that an older one replaced is marked as rolled back.
 *
 * @returns `rolledBack`: the IDs of the marked freight
 */
export function withAdoption<S extends PipelineSnapshot>(
  snapshot: S,
  { stage: declared, origin, releases, ...adoption }: Adoption,
  { actor, now }: { actor: string; now: Date },
): { next: S; rolledBack: string[]; isLower: boolean } {
  const stage = declared.name;
  const find = (id?: string) => snapshot.freight.find(it => it.id === id);
  const before = snapshot.current.find(
    it => it.stage === stage && it.origin === origin,
  );
  // Date the stays to now, because authors can set any commit date and so could earn soak time.
  const timeOf = (n: number) =>
    new Date(now.getTime() - releases.length + n).toISOString();
  const rolledBack: string[] = [];
  let next = withoutOutdatedFacts(snapshot, stage, adoption);
  let replaced = find(before?.freight);
  let isLower = false;
  for (const [n, { freight, commits }] of releases.entries()) {
    const at = timeOf(n);
    const value = versionIn(snapshot, freight);
    const source = commits[0]
      ? `commit ${commits[0].commit.slice(0, 8)}`
      : 'the reports of its targets';
    const move =
      replaced && assessMove(next, declared, replaced, { freight: [freight] });
    isLower = move !== undefined;
    if (move === 'back') {
      rolledBack.push(replaced!.id);
      next = withMark(next, [replaced!.id], stage, {
        kind: commits[0] ? 'git' : 'cluster',
        at,
        by: 'a promotion after the backup',
        promotionId: '',
        reason: `It went back to ${value}, according to ${source}.`,
      });
    }
    const entry = { stage, origin, freight, since: at, adoptedFrom: commits };
    next = moveFreight(next, {
      entered: [{ ...entry, healthChecks: before?.healthChecks, again: true }],
    });
    next = withBaseline(next, entry, {
      replacedAt: timeOf(n + 1),
      destination: adoption.destination,
      adopted: true,
    });
    next = appendTimeline(next, {
      at: now.toISOString(),
      kind: 'stage.adopted',
      actor,
      stage,
      freight,
      message: `${value} was adopted in ${stage} after a restore, from ${source}.`,
      data: { value, commits },
    });
    replaced = find(freight);
  }
  return { next, rolledBack, isLower };
}

/**
 * Removes what describes the replaced version. The next observation of git
 * reports again any outside change that remains.
 */
function withoutOutdatedFacts<S extends PipelineSnapshot>(
  snapshot: S,
  stage: string,
  {
    outdatedTargets,
    hasOutsideChange,
  }: Pick<Adoption, 'outdatedTargets' | 'hasOutsideChange'>,
): S {
  return {
    ...snapshot,
    desiredStates: snapshot.desiredStates.map(it =>
      it.stage === stage ? { ...it, change: undefined } : it,
    ),
    holds: snapshot.holds.filter(
      it =>
        it.stage !== stage || it.cause !== 'outsideChange' || hasOutsideChange,
    ),
    conditions: snapshot.conditions.filter(
      it =>
        it.stage !== stage ||
        it.source !== ENGINE_ACTOR ||
        (it.target !== undefined && !outdatedTargets.includes(it.target)),
    ),
    targets: snapshot.targets.filter(
      it => it.stage !== stage || !outdatedTargets.includes(it.target),
    ),
  };
}
