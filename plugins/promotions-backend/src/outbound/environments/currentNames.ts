import {
  Environment,
  Stage,
  FreezeScope,
  FreightWithStatus,
  Gate,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';

/*
 * A rename rewrites nothing: the configuration and documents cannot be
 * rewritten, and history should not be. Former names are instead replaced here
 * when data is read, so that decisions only compare current names.
 */

/** The part of `Environments` that knows their former names. */
interface KnownNames {
  all: readonly Environment[];
  find(name: string | undefined): Environment | undefined;
  currentName(name: string): string;
  currentName(name: string | undefined): string | undefined;
}

/** A policy or a freeze. */
export type Rule = FreezeScope & { gates?: Gate[] };

type Facts = Pick<
  PipelineSnapshot,
  | 'pipeline'
  | 'freight'
  | 'promotions'
  | 'runs'
  | 'approvals'
  | 'taskAuthorizations'
>;

export function ruleWithCurrentNames<T extends Rule>(
  known: KnownNames,
  rule: T,
): T {
  if (!hasRenames(known)) {
    return rule;
  }
  const { environments, selection, gates } = rule;
  return {
    ...rule,
    ...(environments && { environments: currentNames(known, environments) }),
    ...(gates && {
      gates: gates.map(item => gateWithCurrentName(known, item)),
    }),
    ...(selection?.environments && {
      selection: {
        ...selection,
        // The former name stays: it also selects a stage without an environment.
        environments: [
          ...new Set([
            ...currentNames(known, selection.environments),
            ...selection.environments,
          ]),
        ],
      },
    }),
  };
}

/** @param facts - With a pipeline whose stages are already assigned. */
export function factsWithCurrentNames<T extends Facts>(
  known: KnownNames,
  facts: T,
): T {
  if (!hasRenames(known)) {
    return facts;
  }
  return {
    ...facts,
    freight: facts.freight.map(item => freightWithCurrentNames(known, item)),
    promotions: facts.promotions.map(item => withCurrentName(known, item)),
    runs: facts.runs.map(item => withCurrentName(known, item)),
    approvals: facts.approvals.map(item => withCurrentName(known, item)),
    taskAuthorizations: facts.taskAuthorizations?.map(item => ({
      ...withCurrentName(known, item),
      definition: stageIn(known, item.definition, known.find(item.environment)),
    })),
  };
}

/** Returns the environments that a rule names, including those of its gates. */
export function environmentsNamedBy(
  rule: Pick<Rule, 'environments' | 'gates'>,
): string[] {
  const ofGates = (rule.gates ?? []).flatMap(gate =>
    'environment' in gate ? (gate.environment ?? []) : [],
  );
  return [...new Set([...(rule.environments ?? []), ...ofGates])];
}

function freightWithCurrentNames(
  known: KnownNames,
  freight: FreightWithStatus,
): FreightWithStatus {
  const { verifiedIn, rejections } = freight.status;
  const status = {
    ...freight.status,
    verifiedIn: Object.fromEntries(
      Object.entries(verifiedIn).map(([stage, verification]) => [
        stage,
        withCurrentName(known, verification),
      ]),
    ),
    rejections: rejections.map(item =>
      item.environments
        ? { ...item, environments: currentNames(known, item.environments) }
        : item,
    ),
  };
  return { ...freight, status };
}

function gateWithCurrentName(known: KnownNames, gate: Gate): Gate {
  return 'environment' in gate ? withCurrentName(known, gate) : gate;
}

function withCurrentName<T extends { environment?: string }>(
  known: KnownNames,
  value: T,
): T {
  const environment = known.currentName(value.environment);
  return environment === value.environment ? value : { ...value, environment };
}

function currentNames(known: KnownNames, names: string[]): string[] {
  return [...new Set(names.map(name => known.currentName(name)))];
}

function hasRenames({ all }: KnownNames): boolean {
  return all.some(({ formerNames }) => formerNames !== undefined);
}

/** Returns the stage as a member of the environment. */
export function stageIn(
  known: KnownNames,
  stage: Stage,
  environment: Environment | undefined,
): Stage {
  const member = { ...stage, environment: environment?.name };
  return hasRenames(known)
    ? {
        ...member,
        originalEnvironment: environment?.formerNames?.[0],
        gates: stage.gates.map(gate => gateWithCurrentName(known, gate)),
      }
    : member;
}
