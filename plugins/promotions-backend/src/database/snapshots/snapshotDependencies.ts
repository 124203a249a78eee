import {
  DependencyGate,
  Gate,
  LockGate,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { readDependencies } from '../pipelines/dependencies';
import { selectLocks } from '../gates/locks';
import { Selection } from '../sql/batchedReads';
import { StoredSnapshot } from '../types';
import { Row } from '../tables/Table';

/** The sources of gates: the document, policies and the configuration. */
interface GateSources extends Pick<StoredSnapshot, 'pipeline' | 'policies'> {
  administrationGates?: Gate[];
}

function gatesOf({
  pipeline,
  policies,
  administrationGates = [],
}: GateSources) {
  return [
    ...pipeline.stages.flatMap(stage => stage.gates),
    ...policies.flatMap(policy => policy.gates),
    ...administrationGates,
  ];
}

/** Whether any gate depends on other pipelines. */
export function dependsOnOtherPipelines(sources: GateSources): boolean {
  return gatesOf(sources).some(gate => isLock(gate) || isDependency(gate));
}

/** Selects the locks that the gates refer to. */
export function selectGateLocks(
  tx: Knex,
  pipelineId: string,
  sources: GateSources,
): Selection<Row> {
  const names = gatesOf(sources)
    .filter(isLock)
    .map(({ lock }) => lock);
  return selectLocks(tx, pipelineId, names);
}

/** Reads the stages of other pipelines that the gates depend on. */
export function dependenciesOf(
  tx: Knex,
  sources: GateSources & Pick<StoredSnapshot, 'entity'>,
): Promise<StoredSnapshot['dependencies']> {
  return readDependencies(
    tx,
    sources.entity,
    gatesOf(sources).filter(isDependency),
  );
}

function isLock(gate: Gate): gate is LockGate {
  return gate.kind === 'lock';
}

function isDependency(gate: Gate): gate is DependencyGate {
  return gate.kind === 'dependency';
}
