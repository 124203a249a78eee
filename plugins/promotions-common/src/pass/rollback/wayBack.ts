import { own } from '../../lib/own';
import { Decision, NoWayBack, PipelineSnapshot, Stage } from '../../model';
import { baselineIn } from '../../rules/baseline';
import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import {
  describeObjection,
  findEffect,
  ObjectionKind,
  objectionsTo,
} from '../../rules/objections';
import { freightVersion } from '../../versions';
import { precedes, suggestRollback } from './suggestRollback';

const REMEDIES: Partial<Record<ObjectionKind, string>> = {
  rejected: 'withdraw the rejection',
  withdrawn:
    'restore it at its source. If the stage can still pull it, force a rollback to it',
};

/** Returns the decision for a stage's Roll back, or why there is none. */
export function rollbackOffer(
  options: Parameters<typeof suggestRollback>[0],
):
  | { rollback: Decision; noWayBack?: undefined }
  | { rollback?: undefined; noWayBack: NoWayBack } {
  const rollback = suggestRollback(options);
  return rollback
    ? { rollback }
    : { noWayBack: whyNoWayBack(options.snapshot, options.stage) };
}

/** Names the newest version that would be the way back, and what rules it out. */
function whyNoWayBack(snapshot: PipelineSnapshot, stage: Stage): NoWayBack {
  const { name } = stage;
  const [earlier] = snapshot.current
    .filter(entry => entry.stage === name)
    .flatMap(entry =>
      snapshotIndex(snapshot)
        .loaded(entry.origin)
        .filter(it => own(it.status.verifiedIn, name) ?? baselineIn(stage, it))
        .filter(it => precedes(snapshot, it, entry)),
    );
  if (!earlier) {
    return {
      message: `${name} has no earlier good version. Specify the version to roll back to.`,
    };
  }
  const all = objectionsTo(snapshot, stage, earlier);
  const objection = findEffect(all, 'wayBack', 'no');
  const cause = objection
    ? describeObjection(earlier, objection, [name])
    : `${freightVersion(earlier)} failed in ${name}.`;
  const remedy =
    (objection && REMEDIES[objection.kind]) ??
    'specify the version to roll back to';
  return {
    freight: earlier.id,
    message: `${name} has no earlier good version: ${cause} Release a fixed version, or ${remedy}.`,
  };
}
