import { isInVersionRange, readVersion } from '../../versions';
import { DependencyGate, DependencyState } from '../../model';
import { endingVerb, entityName, formatList } from '../../lib/sentences';
import { compareText } from '../../lib/time/instant';
import { GateResult, GateRule, GateContext } from './GateRule';
import { findMembership } from '../trains/membership';

/**
 * Met when, in every related pipeline that has the named stage, the last
 * promotion succeeded, none is running, and the version satisfies `constraint`
 * if one is set. A component that is not in the catalog is never ready, because
 * its name may be misspelled.
 */
export const dependencyRule: GateRule<DependencyGate> = {
  ...ruleFor(({ missing }) => missing === undefined),
  // A mandatory gate fails closed if a dependency's state is unknown.
  mandatory: ruleFor(() => true),
};

/** Whether the state stands for a component that was not found in the catalog. */
export function isAbsentComponent({ inCatalog }: DependencyState): boolean {
  return inCatalog !== undefined;
}

export function describeAbsentComponent(state: DependencyState): string {
  const name = entityName(state.entityRef);
  return state.inCatalog === 'no'
    ? `The component ${name} is not in the catalog. Register it, or correct the relation ${state.relation}.`
    : `Waiting for the catalog, to look up ${name}.`;
}

function ruleFor(
  counts: (state: DependencyState) => boolean,
): GateRule<DependencyGate> {
  return {
    class: 'state',
    sameForAllFreight: (_gate, { trainMembers = [] }) =>
      trainMembers.length === 0,
    evaluate(gate, context) {
      const states = context.index
        .dependencies(gate.relation, gate.stage)
        .filter(counts);
      const result = evaluate(gate, states);
      return result.status !== 'Met' && isMetByTrain(gate, states, context)
        ? {
            ...result,
            status: 'Waiting',
            message: 'Waiting for an earlier wave of the train.',
            details: { ...result.details, awaitsTrain: true },
          }
        : result;
    },
  };
}

/** Whether the freight waits for its turn, and the earlier members' versions will satisfy the gate. */
function isMetByTrain(
  gate: DependencyGate,
  states: readonly DependencyState[],
  { index, stage, freight }: GateContext,
): boolean {
  const membership = findMembership(index.snapshot, stage.name);
  if (!membership?.freight.includes(freight.id) || membership.hasTurn) {
    return false;
  }
  return states.every(state => {
    const expected = membership.expects?.find(
      it => it.pipelineId === state.pipelineId && it.stage === state.stage,
    );
    return expected
      ? satisfies(expected.versions, gate.constraint)
      : !problemOf(state, gate);
  });
}

function satisfies(
  versions: string[],
  constraint: string | undefined,
): boolean {
  return (
    constraint === undefined ||
    versions
      .flatMap(version => readVersion(version) ?? [])
      .some(version => isInVersionRange(version, constraint))
  );
}

function evaluate(
  gate: DependencyGate,
  states: readonly DependencyState[],
): GateResult {
  const open = sortByName(states)
    .map(state => ({ state, problem: problemOf(state, gate) }))
    .filter(({ problem }) => problem !== undefined);
  if (open.length === 0) {
    return met(gate, states);
  }
  return {
    status: open.every(
      ({ state }) => state.running || state.inCatalog === 'unknown',
    )
      ? 'Waiting'
      : 'Unmet',
    message: open.map(({ problem }) => problem).join(' '),
    who: [...new Set(open.map(({ state }) => state.entityRef))],
    details: detailsOf(gate, states),
  };
}

function met(
  gate: DependencyGate,
  states: readonly DependencyState[],
): GateResult {
  const names = sortByName(states).map(nameOf);
  const finished = states.flatMap(({ last }) => last?.finishedAt ?? []);
  const latest = finished.sort(compareText).at(-1);
  return {
    status: 'Met',
    message:
      names.length === 0
        ? `No related entity (${gate.relation}) has a stage ${gate.stage}.`
        : `${formatList(names)} ${names.length === 1 ? 'is' : 'are'} ready in ${
            gate.stage
          }.`,
    ...(latest === undefined ? {} : { since: latest }),
    details: detailsOf(gate, states),
  };
}

function sortByName(states: readonly DependencyState[]): DependencyState[] {
  return [...states].sort(
    (a, b) =>
      compareText(nameOf(a), nameOf(b)) ||
      compareText(a.entityRef, b.entityRef) ||
      compareText(a.pipelineId, b.pipelineId),
  );
}

/** Returns why the dependency is not ready, if it is not. */
function problemOf(
  state: DependencyState,
  { stage, constraint }: DependencyGate,
): string | undefined {
  const name = nameOf(state);
  const { last } = state;
  if (isAbsentComponent(state)) {
    return describeAbsentComponent(state);
  }
  if (state.missing === 'NoDocument') {
    return `${entityName(
      state.entityRef,
    )} has no valid pipeline document. Fix its errors.`;
  }
  if (state.missing === 'Removed') {
    return `${name} no longer has the stage ${stage}. Restore it, or remove the relation.`;
  }
  if (state.running) {
    return `Waiting for ${name} to finish its promotion to ${stage}.`;
  }
  if (!last) {
    return `${name} has not been promoted to ${stage} yet.`;
  }
  const [promoted = last.alias] = last.versions;
  if (last.phase !== 'Succeeded') {
    return `The last promotion of ${name} to ${stage} (${promoted}) ${endingVerb(
      last.phase,
    )}.`;
  }
  if (!satisfies(last.versions, constraint)) {
    return `${name} has ${promoted} in ${stage}, which does not satisfy ${constraint}.`;
  }
  return undefined;
}

/** Includes the pipeline's name if it differs from the entity's. */
function nameOf({ entityRef, pipelineName }: DependencyState): string {
  const name = entityName(entityRef);
  const [bare] = name.split('/').slice(-1);
  return pipelineName.toLowerCase() === bare.toLowerCase()
    ? name
    : `${name} (${pipelineName})`;
}

function detailsOf(
  { relation, stage, constraint }: DependencyGate,
  states: readonly DependencyState[],
): Record<string, unknown> {
  return {
    relation,
    stage,
    ...(constraint === undefined ? {} : { constraint }),
    dependencies: sortByName(states).map(state => ({ ...state })),
  };
}
