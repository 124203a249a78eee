import { HeldVersions, Serving, TargetVersions } from '../model';
import { findInGit, isReplacedIn } from './git';
import { isSameVersion, mergeHeld, toHeld } from './held';
import { VersionFacts } from './versionFacts';
import { listServing } from './pods';
import { TargetRecord } from './targetFacts';

export type Headline = Pick<
  Serving,
  'freight' | 'value' | 'source' | 'targets'
>;

type Candidate = Partial<TargetVersions & Pick<TargetRecord, 'workloads'>>;

type Source = Serving['source'];

/** Most certain first. */
const SOURCES = ['serving', 'given', 'git', 'promoted'] as const;

/**
 * Chooses the versions that stand for a stage: for each target and origin, those
 * that serve, else the given one, else the one in git, else the promoted one.
 *
 * @returns undefined if none is known, which does not mean that nothing runs
 */
export function chooseHeadline(
  facts: VersionFacts,
  all: Candidate[],
): Headline | undefined {
  // Leave out a target that is scaled to zero, such as a standby region, if another one is
  // active.
  const isStandby = (name: string) =>
    all.some(it => it.target === name && it.isIdle) &&
    all.some(it => it.target !== name && it.given && !it.isIdle);
  const names = facts.targets
    .map(({ name }) => name)
    .filter(name => !isStandby(name));
  const chosen = (names.length > 0 ? names : [undefined]).flatMap(name => {
    const own = all.filter(it => it.target === name);
    const { held, sources } = chooseForTarget(facts, {
      serving: toHeld(own.flatMap(listHeadlinePods)),
      given: mergeHeld(own.flatMap(it => it.given ?? [])),
      git: findInGit(facts.desired, name),
      promoted: selectPromoted(facts),
    });
    return sources.length > 0 ? { name: name ?? '', held, sources } : [];
  });
  const held = mergeHeld(chosen.map(it => it.held));
  if (!held) {
    return undefined;
  }
  const used = chosen.flatMap(it => it.sources);
  const targetsDiffer = chosen.some(
    it =>
      it.held.freight.length !== held.freight.length ||
      it.held.value !== held.value,
  );
  return {
    ...held,
    source: SOURCES.filter(source => used.includes(source)).at(-1)!,
    ...(targetsDiffer && {
      targets: chosen.map(it => ({ name: it.name, ...it.held })),
    }),
  };
}

/**
 * Lists the serving pods that count for the headline. Omits those of an arriving or failed
 * version, as long as their workload still serves another version.
 */
function listHeadlinePods({ serving, workloads = [], incoming }: Candidate) {
  return (serving ? workloads : []).flatMap(workload => {
    const all = listServing([workload]);
    const others = all.filter(it => !isSameVersion(it, incoming));
    return others.length > 0 ? others : all;
  });
}

/**
 * Returns the promoted freight as a fallback for the headline. If git is unreadable, omits
 * freight that an outside change is already known to have replaced.
 */
function selectPromoted({ current, desired }: VersionFacts): HeldVersions {
  const unreadable = desired.filter(({ error }) => error !== undefined);
  return {
    freight: current
      .map(it => it.freight)
      .filter(id => !isReplacedIn(unreadable, id)),
  };
}

function chooseForTarget(
  { freight: known, overwritten }: VersionFacts,
  candidates: Record<Source, HeldVersions | undefined>,
): { held: HeldVersions; sources: Source[] } {
  const originOf = (id: string) => known.find(it => it.id === id)?.origin;
  const freight: string[] = [];
  const sources: Source[] = [];
  const isOpen = (id: string) =>
    !overwritten.includes(id) && !freight.map(originOf).includes(originOf(id));
  const fallbacks = [candidates.git, candidates.promoted].flatMap(
    it => it?.freight ?? [],
  );
  for (const source of SOURCES) {
    const { freight: held = [], value } = candidates[source] ?? {};
    const added = held.filter(isOpen);
    freight.push(...added);
    if (added.length > 0 || value) {
      sources.push(source);
    }
    // A value that matches no freight may belong to any of the remaining origins, so do not
    // fill them from less certain sources.
    if (value) {
      return { held: { freight, value }, sources };
    }
    // Every origin has a version now, so the less certain sources have nothing to add.
    if (freight.length > 0 && !fallbacks.some(isOpen)) {
      break;
    }
  }
  return { held: { freight }, sources };
}
