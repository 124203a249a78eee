import {
  DependencyGate,
  Gate,
  LockGate,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  readDependencies,
  readMissingDependencies,
} from '../pipelines/dependencies';
import { selectLocks } from '../gates/locks';
import { Selection } from '../sql/batchedReads';
import { StoredSnapshot } from '../types';
import { Row } from '../tables/Table';

/** The sources of gates: the document, policies and the configuration. */
interface GateSources extends Pick<StoredSnapshot, 'pipeline' | 'policies'> {
  administrationGates?: Gate[];
}

function gatesOf(sources: GateSources) {
  return [
    ...sources.pipeline.stages.flatMap(stage => stage.gates),
    ...mandatoryGatesOf(sources),
  ];
}

function mandatoryGatesOf({ policies, administrationGates = [] }: GateSources) {
  return [...policies.flatMap(policy => policy.gates), ...administrationGates];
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
  return selectLocks(tx, pipelineId, lockNamesOf(sources));
}

export function lockNamesOf(sources: GateSources): string[] {
  return gatesOf(sources)
    .filter(isLock)
    .map(({ lock }) => lock);
}

/** Reads the stages of other pipelines that the gates depend on. */
export async function dependenciesOf(
  tx: Knex,
  sources: GateSources & Pick<StoredSnapshot, 'entity'>,
): Promise<StoredSnapshot['dependencies']> {
  const { entity } = sources;
  const gates = gatesOf(sources).filter(isDependency);
  const mandatory = mandatoryGatesOf(sources).filter(isDependency);
  const found = await readDependencies(tx, entity, gates);
  return [
    ...found,
    ...(await readMissingDependencies(tx, entity, mandatory, found)),
  ];
}

function isLock(gate: Gate): gate is LockGate {
  return gate.kind === 'lock';
}

function isDependency(gate: Gate): gate is DependencyGate {
  return gate.kind === 'dependency';
}
