import {
  ApprovalGate,
  Environment,
  Gate,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isFreezeOver,
  mayBuildArtifacts,
  ParseGatesOptions,
  PeopleDirectory,
  PipelineSnapshot,
  rulesForEntity,
  StageRules,
  stepApprovals,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  factsWithCurrentNames,
  Rule,
  ruleWithCurrentNames,
} from '../../outbound/environments/currentNames';
import {
  AssignedPipeline,
  Environments,
  NO_ENVIRONMENTS,
} from '../../outbound/environments/Environments';
import { EnvironmentCache } from '../../outbound/environments/EnvironmentCache';
import { Restrictions } from '../../outbound/environments/invalidRules';
import { ownsPart, urlOf } from '../../outbound/environments/ownership';
import { Store, StoredSnapshot } from '../../database/Store';
import { SnapshotOptions } from '../../database/snapshots/snapshot';
import { Registry } from '../registry';
import { EntityLookup, withAbsentDependencies } from './absentDependencies';

/** Selects how much of a pipeline is read. */
export type ReadOptions = Omit<
  SnapshotOptions,
  'freightLimit' | 'administrationGates'
>;

/**
 * A snapshot with the policies, freezes and catalog data that decisions need.
 */
export type EngineSnapshot = PipelineSnapshot &
  Pick<StoredSnapshot, 'summary' | 'wakeAt' | 'restsUntil'> &
  Partial<
    Pick<AssignedPipeline, 'memberships'> &
      Pick<StoredSnapshot, 'isWhole' | 'freightTotal' | 'failuresSince'>
  > & { readOptions?: ReadOptions };

/** The parts of the configuration that affect decisions. */
export interface ConfiguredRules extends Restrictions {
  /** Set in a preview, whose `policies` and `freezes` include the stored ones. */
  replacesStored?: boolean;
  environments?: readonly Environment[];
  grants?: ReadonlyArray<{ name: string; environments?: string[] }>;
  chat?: ReadonlyArray<{ name: string; environments?: string[] }>;
  /** Maximum duration of an override. */
  overrides: { maxDurationMs: number };
  releases?: PipelineSnapshot['releaseDefaults'];
  contacts?: Contacts;
  /** See `PipelineSnapshot.pausedSince`. */
  pausedSince?: string;
  /** When this backend started. */
  upSince?: string;
}

/** Entity refs of the groups and users who are known to have a permission. */
export interface Contacts {
  promote: string[];
  override: string[];
  environmentOwnersPromote?: boolean;
}

/** Resolves entity owners and group members. */
export interface People extends EntityLookup {
  /**
   * Resolves the users and groups that the gates name. Only called if there are
   * approval gates. Does not throw if the catalog is unavailable, so that other
   * work continues.
   */
  directoryFor(
    entity: Record<string, unknown>,
    gates: readonly ApprovalGate[],
  ): Promise<PeopleDirectory>;
}

/** A pipeline whose stages are assigned to environments. It need not be stored. */
export type AccessSubject = Pick<
  PipelineSnapshot,
  'pipelineId' | 'entityRef' | 'entity' | 'pipeline'
> &
  Pick<AssignedPipeline, 'memberships'> & { revision?: number };

/** Dependencies of {@link withRules}. */
export interface RulesAccess {
  configured: ConfiguredRules;
  people: People;
  /** Optional. Defaults to no environments. */
  environments?: Pick<EnvironmentCache, 'current' | 'from' | 'invalidate'>;
  /** Finds the gaps in the configuration that block stages. See `AccessChecker`. */
  accessChecker?: {
    check(
      subject: AccessSubject,
      rules: Restrictions,
      environments: Environments,
    ): Promise<NonNullable<PipelineSnapshot['accessProblems']>>;
    listRetainedPolicies(
      subject: AccessSubject,
      rules: Restrictions,
      environments: Environments,
    ): Promise<Map<string, Policy[]>>;
  };
  /** Condition sources available to the `check` gates of policies. */
  registry: ParseGatesOptions['registry'];
}

/** Returns the gates of configured policies, for the store's `readSnapshot`. */
export function administrationGates({
  configured,
}: Pick<RulesAccess, 'configured'>): Gate[] {
  const { policies, misplacedPolicies = [] } = configured;
  return [...policies, ...misplacedPolicies].flatMap(policy => policy.gates);
}

/** Returns the configured and the stored rules, with the current names of environments. */
function combineRules(
  configured: ConfiguredRules,
  stored: Pick<Restrictions, 'policies' | 'freezes'>,
  environments: Environments,
): Restrictions {
  const combine = <T extends Rule>(own: readonly T[], added: readonly T[]) =>
    [...own, ...(configured.replacesStored ? [] : added)].map(rule =>
      ruleWithCurrentNames(environments, rule),
    );
  return {
    policies: combine(configured.policies, stored.policies),
    freezes: combine(configured.freezes, stored.freezes),
    reservedEnvironments: configured.reservedEnvironments?.map(name =>
      environments.currentName(name),
    ),
    misspelledKeys: configured.misspelledKeys,
    misplacedPolicies: configured.misplacedPolicies,
  };
}

/** Reads the rules that apply now, for a caller that has no snapshot. */
export async function readRules({
  configured,
  environments: cache,
  store,
}: Pick<RulesAccess, 'configured' | 'environments'> & {
  store: Pick<Store, 'allPolicies' | 'allFreezes'>;
}) {
  const environments = (await cache?.current()) ?? NO_ENVIRONMENTS;
  const stored = {
    policies: await store.allPolicies(),
    freezes: await store.allFreezes(),
  };
  return {
    environments,
    rules: combineRules(configured, stored, environments),
  };
}

/**
 * Adds to a snapshot the configured and stored policies and freezes that apply
 * to each stage, and the group memberships. Omits freezes that have ended.
 */
export async function withRules(
  {
    configured,
    people,
    environments: environmentCache,
    registry,
    accessChecker,
  }: Omit<RulesAccess, 'registry'> & {
    registry?: Pick<Registry, 'steps'>;
  },
  { pipeline: declared, ...rest }: StoredSnapshot,
  now: Date,
): Promise<EngineSnapshot> {
  const { pipelineId: id, entityRef } = rest;
  const environments =
    environmentCache?.from(rest.environments) ?? NO_ENVIRONMENTS;
  const { pipeline, memberships } = environments.assign(declared, {
    id,
    entityRef,
  });
  const stored = factsWithCurrentNames(environments, { ...rest, pipeline });
  const { policies, allFreezes, environments: _all, ...snapshot } = stored;
  const all = combineRules(
    configured,
    { policies, freezes: allFreezes },
    environments,
  );
  const rulesOf = rulesForEntity({
    policies: all.policies,
    freezes: all.freezes.filter(freeze => !isFreezeOver(freeze, now)),
    entity: stored.entity,
  });
  const subject = { ...snapshot, memberships };
  const retained = await accessChecker?.listRetainedPolicies(
    subject,
    all,
    environments,
  );
  const rules = stored.pipeline.stages.map(
    stage =>
      [
        stage.name,
        withGatesOf(retained?.get(stage.name) ?? [], rulesOf(stage)),
      ] as const,
  );
  const byStage = <K extends keyof StageRules>(key: K) =>
    Object.fromEntries(
      rules.map(([stage, of]) => [stage, of[key]] as const),
    ) as Record<string, StageRules[K]>;
  const mandatoryGates = byStage('mandatoryGates');
  const gates = stored.pipeline.stages.flatMap(stage => [
    ...stage.gates,
    ...mandatoryGates[stage.name].map(({ gate }) => gate),
  ]);
  const approvals = [
    ...gates.filter(isApproval),
    ...stepApprovals(snapshot).map(({ gate }) => gate),
  ];
  return {
    ...snapshot,
    memberships,
    environmentReporters: Object.fromEntries(
      environments.all.map(({ name, owns }) => {
        const { senders, targets, clusters } = owns;
        const files = listOwnedFiles({ owns }, stored);
        return [name, { senders, targets, clusters, files }];
      }),
    ),
    passiveSteps: [...(registry?.steps.values() ?? [])]
      .filter(step => step.passive)
      .map(step => step.uses),
    buildingStages: stored.pipeline.stages
      .filter(it => mayBuildArtifacts(it, uses => registry?.steps.get(uses)))
      .map(({ name }) => name),
    dependencies: await withAbsentDependencies(people, stored, gates),
    pausedSince: configured.pausedSince,
    setupProblems: {},
    accessProblems: await accessChecker?.check(subject, all, environments),
    releaseDefaults: configured.releases,
    upSince: configured.upSince,
    overrideContacts: configured.contacts?.override ?? [],
    autoPromotion: byStage('autoPromotion'),
    autoRollback: byStage('autoRollback'),
    mandatoryGates,
    freezes: byStage('freezes'),
    people:
      approvals.length === 0
        ? { owners: [], members: {}, unknownUsers: [] }
        : await people.directoryFor(stored.entity, approvals),
  };
}

function withGatesOf(policies: Policy[], rules: StageRules): StageRules {
  const added = policies
    .filter(({ name }) => !rules.mandatoryGates.some(it => it.policy === name))
    .flatMap(({ name, gates }) => gates.map(gate => ({ policy: name, gate })));
  return { ...rules, mandatoryGates: [...rules.mandatoryGates, ...added] };
}

/** Lists the files that external stages read, and that the environment owns. */
function listOwnedFiles(
  environment: Pick<Environment, 'owns'>,
  {
    pipeline,
    desiredStates = [],
  }: Pick<StoredSnapshot, 'pipeline' | 'desiredStates'>,
) {
  return pipeline.stages
    .filter(it => it.external)
    .flatMap(({ name }) => desiredStates.filter(it => it.stage === name))
    .flatMap(({ repository, branch, fields }) => {
      const url = urlOf(repository);
      return fields
        .filter(
          ({ path }) => url && ownsPart(environment, { url, branch, path }),
        )
        .map(({ path }) => ({ repository, branch, path }));
    });
}

function isApproval(gate: Gate): gate is ApprovalGate {
  return gate.kind === 'approval';
}
