import { HeldVersions } from '@promotions/backstage-plugin-promotions-common';
import {
  hasDrift,
  describePods,
  findDecidingTarget,
  heldName,
  isUnsynced,
  mergeHeld,
  readServing,
  listOpenReleases,
  listReleases,
  Check,
  draft,
  StageFacts,
  objectionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { causeInTarget } from '../causes';

/** Reports pods that crash or cannot start, before any deadline has failed their version. */
export const checkFailingPods: Check = facts => {
  const serving = readServing(facts);
  const { incoming, target } = findDecidingTarget(serving) ?? {};
  if (serving.agreement !== 'arriving' || !incoming?.reason) {
    return [];
  }
  const release = listOpenReleases(facts).find(it =>
    it.subject.freight.includes(incoming.freight ?? ''),
  );
  return release
    ? [
        draft('podsFailing', {
          ...release.subject,
          since: release.since,
          cause: causeInTarget(facts, target, describePods(incoming) ?? ''),
        }),
      ]
    : [];
};

/** Reports a version that the next sync would deploy. An unfinished promotion, drift and outside changes say that themselves. */
export const checkNotSynced: Check = facts => {
  const all = readServing(facts).facts.filter(isUnsynced);
  const isUnfinished = listReleases(facts).some(it => !it.run && it.landing);
  if (all.length === 0 || isUnfinished || facts.promotion || hasDrift(facts)) {
    return [];
  }
  const inGit = mergeHeld(all.flatMap(it => it.inGit ?? []));
  if (!inGit) {
    const message =
      'A workload differs from git, which may have another version';
    return [draft('notSynced', { cause: { message } })];
  }
  const { freight } = inGit;
  const known = describeKnownFault(facts, inGit);
  const message = `Git has ${heldName(
    facts,
    inGit,
  )}. The next sync deploys it. ${known ?? ''}`.trim();
  return [
    draft(known ? 'badVersionInGit' : 'notSynced', {
      freight,
      cause: { message },
    }),
  ];
};

function describeKnownFault(facts: StageFacts, { freight }: HeldVersions) {
  const failed = freight.find(id => facts.failedFreight?.includes(id));
  if (failed) {
    return `${heldName(facts, { freight: [failed] })} failed in ${facts.name}.`;
  }
  const objection = objectionIn(facts, freight);
  return objection?.kind === 'rolledBackHere' ? objection.message : undefined;
}
