import {
  Agreement,
  AGREEMENTS,
  Freight,
  HeldVersions,
  PipelineSnapshot,
  Serving,
  Stage,
  StageRun,
  TargetVersions,
} from '../model';
import { mainOrigins } from '../versions';
import { findAgreement, isFirstSighting } from './agreement';
import { chooseHeadline } from './headline';
import { replacedVersion } from './held';
import {
  listLeftovers,
  listReportedCanaries,
  ReportedCanary,
} from './observations';
import { areNewPodsFailing, sumPods } from './pods';
import { readTarget, TargetRecord } from './targetFacts';
import { readVersionFacts, VersionFacts, VersionRecords } from './versionFacts';

/** The value that the API returns, and the details that only rules need. */
export interface StageServing extends Omit<Serving, 'facts'> {
  facts: Array<TargetRecord & TargetVersions>;
  canaries: ReportedCanary[];
  leftovers: string[];
}

/** Memoizes the value, which most checks read in every pass. */
const cache = new WeakMap<VersionFacts, StageServing>();

/**
 * Answers what a stage shows as its version, and why. It reads the four facts of
 * each target and origin, decides their agreement, and then chooses the headline.
 */
export function readServing(facts: VersionFacts): StageServing {
  const serving = cache.get(facts) ?? deriveServing(facts);
  cache.set(facts, serving);
  return serving;
}

function deriveServing(facts: VersionFacts): StageServing {
  const { conditions, targets } = facts;
  const all = (targets.length > 0 ? targets : [undefined])
    .flatMap(target =>
      mainOrigins(facts.requests).map(it => readTarget(facts, it, target)),
    )
    .map(target => ({ ...target, ...findAgreement(facts, target) }));
  const { freight = [], value } =
    chooseHeadline(
      facts,
      all.map(({ target, given }) => ({ target, given })),
    ) ?? {};
  const seen = all.filter(it => it.serving);
  const isUnconfirmed = all.some(
    it => !it.serving && it.report?.imageMatch === 'unconfirmed',
  );
  return {
    ...(chooseHeadline(facts, all) ?? { freight: [], source: 'promoted' }),
    ...(isUnconfirmed && { unconfirmed: true }),
    agreement: combineAgreements(all.map(it => it.agreement)),
    given: { freight, ...(value && { value }) },
    ...(seen.length > 0 && {
      pods: sumPods(seen.flatMap(it => it.workloads).flatMap(it => it.pods)),
    }),
    facts: all,
    canaries: listReportedCanaries(conditions),
    leftovers: listLeftovers(conditions),
  };
}

/** An idle target, such as a standby region, says nothing about the others. */
function combineAgreements(all: Agreement[]): Agreement {
  const awake = all.filter(it => it !== 'idle');
  return (
    AGREEMENTS.find(it => (awake.length > 0 ? awake : all).includes(it)) ??
    'settled'
  );
}

/** Returns the value for the API. Undefined if no version is known. */
export function toServingView(facts: VersionFacts): Serving | undefined {
  const { canaries, leftovers, ...serving } = readServing(facts);
  return serving.freight.length > 0 || serving.value
    ? {
        ...serving,
        facts: serving.facts.map(
          ({
            report,
            workloads,
            previous,
            hasNeighbors,
            healthySince,
            confirmedAt,
            hasMixedImages,
            outdatedLeftovers,
            ...it
          }) => it,
        ),
      }
    : undefined;
}

/** Returns what a promotion to the stage replaces. It is empty if that is unknown. */
export function readGiven(records: VersionRecords, stage: Stage): HeldVersions {
  return readServing(readVersionFacts(records, stage)).given;
}

/** Returns what promoting the freight, given by ID, replaces in a stage. */
export function replacedIn(
  records: VersionRecords & Partial<Pick<PipelineSnapshot, 'pipeline'>>,
  stageName: string,
  ids: string[],
): HeldVersions {
  const known: readonly Freight[] = records.freight;
  const stage = records.pipeline?.stages.find(it => it.name === stageName);
  const given = stage && readGiven(records, stage);
  const freight = ids
    .flatMap(id => known.find(item => item.id === id) ?? [])
    .flatMap(next => replacedVersion(given, next, known)?.id ?? []);
  const value = freight.length < ids.length && given?.value;
  return { freight, ...(value && { value }) };
}

/**
 * Whether a run waits for targets that already had another version when Promotions
 * began to watch, and have not changed since. No release is under way then.
 */
export function hasInitialMismatch(
  facts: VersionFacts,
  run: StageRun,
): boolean {
  if (run.deploy !== 'Progressing' || !isFirstSighting(facts, run)) {
    return false;
  }
  const all = readServing(facts).facts;
  return (
    all.every(it => it.given && !it.incoming) &&
    all.some(it => !it.given?.freight.includes(run.freight))
  );
}

/** Whether the newest pods of an own workload crash or cannot start. */
export function hasFailingPods(facts: VersionFacts): boolean {
  return readServing(facts)
    .facts.flatMap(it => it.workloads)
    .some(areNewPodsFailing);
}
