import {
  Agreement,
  PipelineSnapshot,
  Serving,
  TargetVersions,
  Condition,
} from '../model';
import { setNameIn } from '../versions';
import { withCause } from '../lib/sentences';
import { heldName, toHeld } from './held';
import { Headline } from './headline';

/** For example, `Deployment web has 0 of 3 new pods ready (CrashLoopBackOff)`. */
export function describePods({
  workload,
  ready,
  replicas,
  reason,
}: TargetVersions['incoming'] = {}): string | undefined {
  const count = `${ready} of ${replicas} new pods ready`;
  return workload && `${workload} has ${count}${reason ? ` (${reason})` : ''}`;
}

/** Selects the target that has the stage's agreement, and whose pods are worst off. */
export function findDecidingTarget<T extends TargetVersions>(
  serving: Pick<Serving, 'agreement'> & { facts: T[] },
): T | undefined {
  const alike = serving.facts.filter(it => it.agreement === serving.agreement);
  return (
    alike.find(it => it.incoming?.reason) ??
    alike.find(it => it.incoming?.workload) ??
    alike.at(0)
  );
}

type KnownFreight = Pick<PipelineSnapshot, 'freight'>;

export function nameHeadline(
  known: KnownFreight,
  headline: Omit<Headline, 'source'>,
): string {
  const origins = known.freight
    .filter(it => headline.freight.includes(it.id))
    .map(it => it.origin);
  const isSet = new Set(origins).size === origins.length;
  return headline.value || headline.targets || !isSet
    ? heldName(known, headline)
    : setNameIn(known, headline.freight);
}

/** Returns the line below the headline. A settled stage has none. */
export function describeAgreement(
  known: KnownFreight,
  serving: Serving,
): string | undefined {
  const { incoming, inGit } = findDecidingTarget(serving) ?? {};
  const held = incoming && toHeld([incoming]);
  const name = held ? heldName(known, held) : 'The last change';
  const pods = describePods(incoming);
  const lines: Record<Agreement, string | undefined> = {
    failed: withCause(`${name} failed`, pods),
    arriving: withCause(`${name} is arriving`, pods),
    notSynced: inGit
      ? `Git has ${heldName(known, inGit)}.`
      : 'A workload differs from git.',
    idle: 'Scaled to zero.',
    settled: undefined,
  };
  return lines[serving.agreement];
}

/** Whether a condition's source reads workloads, and so describes their pods in its message. */
export function seesWorkloads({ workloads = [] }: Condition): boolean {
  return workloads.length > 0;
}
