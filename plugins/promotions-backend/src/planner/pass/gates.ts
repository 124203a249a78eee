import {
  StageGate,
  stageGates,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  GateOf,
  Gate,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Finds the gate of the given kind behind a requirement, from the document or a
 * policy.
 *
 * @param id - ID of the requirement.
 */
export function gateOf<TKind extends Gate['kind']>(
  snapshot: PipelineSnapshot,
  stage: Stage,
  kind: TKind,
  id: string,
): GateOf<TKind> | undefined {
  const found = gatesOf(snapshot, stage).get(id)?.gate;
  return found?.kind === kind ? (found as GateOf<TKind>) : undefined;
}

export function hasGate(
  snapshot: PipelineSnapshot,
  stage: Stage,
  kind: Gate['kind'],
): boolean {
  return [...gatesOf(snapshot, stage).values()].some(
    gate => gate.kind === kind,
  );
}

type GatesById = ReadonlyMap<string, StageGate>;

const cache = new WeakMap<PipelineSnapshot, Map<Stage, GatesById>>();

/** Cached per snapshot. */
function gatesOf(snapshot: PipelineSnapshot, stage: Stage): GatesById {
  let stages = cache.get(snapshot);
  if (!stages) {
    stages = new Map();
    cache.set(snapshot, stages);
  }
  let gates = stages.get(stage);
  if (!gates) {
    gates = new Map(stageGates(snapshot, stage).map(gate => [gate.id, gate]));
    stages.set(stage, gates);
  }
  return gates;
}
