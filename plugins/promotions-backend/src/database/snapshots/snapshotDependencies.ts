import {
  DependencyGate,
  Gate,
  LockGate,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { readDependencies } from '../pipelines/dependencies';
import { partOfLocks } from '../gates/locks';
import { Part } from '../sql/batchedReads';
import { StoredSnapshot } from '../types';
import { Row } from '../tables/Table';

/** The sources of gates: the document, policies and the configuration. */
interface Asking extends Pick<StoredSnapshot, 'pipeline' | 'policies'> {
  administrationGates?: Gate[];
}

function gatesOf({ pipeline, policies, administrationGates = [] }: Asking) {
  return [
    ...pipeline.stages.flatMap(stage => stage.gates),
    ...policies.flatMap(policy => policy.gates),
    ...administrationGates,
  ];
}

/**
 * Whether any gate depends on other pipelines.
 *
 * @internal
 */
export function asksOthers(asking: Asking): boolean {
  return gatesOf(asking).some(gate => isLock(gate) || isDependency(gate));
}

/**
 * Selects the locks that the gates refer to.
 *
 * @internal
 */
export function partOfAskedLocks(
  tx: Knex,
  pipelineId: string,
  asking: Asking,
): Part<Row> {
  const names = gatesOf(asking)
    .filter(isLock)
    .map(({ lock }) => lock);
  return partOfLocks(tx, pipelineId, names);
}

/**
 * Reads the stages of other pipelines that the gates depend on.
 *
 * @internal
 */
export function dependenciesOf(
  tx: Knex,
  asking: Asking & Pick<StoredSnapshot, 'entity'>,
): Promise<StoredSnapshot['dependencies']> {
  return readDependencies(
    tx,
    asking.entity,
    gatesOf(asking).filter(isDependency),
  );
}

function isLock(gate: Gate): gate is LockGate {
  return gate.kind === 'lock';
}

function isDependency(gate: Gate): gate is DependencyGate {
  return gate.kind === 'dependency';
}
