import { ActualVersion, TargetFacts, TargetState } from '../model';
import { findInGit } from './git';
import { chooseHeadline } from './headline';
import { mergeHeld } from './held';
import { readServing } from './readServing';
import { VersionFacts } from './versionFacts';
import { findOriginReport } from './reports';

/*
 * The released fields `actual` and `facts` take the deployment tool's word for
 * what runs. They are the same value, derived without the workloads.
 */

const RELEASED_SOURCES = {
  serving: 'running',
  given: 'running',
  git: 'desired',
  promoted: 'promoted',
} as const;

export function projectActual(facts: VersionFacts): ActualVersion | undefined {
  const headline = chooseHeadline(facts, readReported(facts));
  return (
    headline && {
      ...headline,
      source: RELEASED_SOURCES[headline.source],
      ...(facts.targets.some(isUnconfirmed) && { unconfirmed: true }),
    }
  );
}

/** Returns the stage's targets, each with its `facts`. */
export function projectTargets(facts: VersionFacts) {
  const all = readReported(facts);
  const promoted = { freight: facts.current.map(({ freight }) => freight) };
  return facts.targets.map(target => {
    const desired = findInGit(facts.desired, target.name);
    const running = mergeHeld(
      all.flatMap(it => (it.target === target.name && it.given) || []),
    );
    const projected: TargetFacts = {
      promoted,
      ...(desired && { desired }),
      ...(running && { running }),
      ...(isUnconfirmed(target) && { unconfirmed: true }),
    };
    return { ...target, facts: projected };
  });
}

function readReported(facts: VersionFacts) {
  return readServing({ ...facts, conditions: [] }).facts;
}

function isUnconfirmed({ state }: VersionFacts['targets'][number]): boolean {
  return state?.imageMatch === 'unconfirmed';
}

/**
 * Returns the `freight` of a target's conditions: the last that the tool reported
 * healthy. A check that fails while another one arrives is not held against that.
 *
 * @param origin - Defaults to the origin of the newest report.
 */
export function projectCheckedFreight(
  target: TargetState,
  origin?: string,
): string | undefined {
  const report = findOriginReport(target, origin);
  return report?.phase === 'Succeeded' ? report.freight : report?.running;
}
