import {
  Entity,
  RELATION_DEPENDS_ON,
  RELATION_PART_OF,
} from '@backstage/catalog-model';
import { InputError, NotAllowedError } from '@backstage/errors';
import {
  PipelineSummary,
  artifactVersion,
  Decision,
  promotionCreatePermission,
  TrainPlan,
  TrainPlanRow,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  isVerifiedIn,
  snapshotIndex,
  entityName,
  findMembership,
  fleetEnvironment,
  formatList,
  isSameFreight,
  listCautions,
  mainOrigins,
  MAX_TRAIN_MEMBERS,
  memberDecisions,
  replacedIn,
  stageFailures,
  stageGates,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { digestOf } from '../../database/changeLog/entries';
import { memberId, StoredMember, StoredTrain } from '../../database/types';
import { querySnapshot } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { pipelineName } from '../../engine/queries/getRun';
import { resolveFreight } from '../../engine/queries/resolveFreight';
import { Caller } from '../../permissions/Caller';
import { resolvePipeline } from '../../permissions/visibility/resolvePipeline';
import {
  compareWaves,
  assignWaves,
  renumberWaves,
} from '../../planner/trains/assignWaves';
import { listChoices } from '../../planner/trains/chooseVersions';
import { mapMembers } from './mapMembers';
import { toMemberIntent, toMembership } from './memberRequests';
import { nameVersions } from './namedVersions';
import { planRows, Row, RowChoice } from './planRows';
import { Selection, selectPipelines, TrainServices } from './selectPipelines';
import { previewMember } from './previewMember';

export interface PlannedTrain {
  plan: TrainPlan;
  members: StoredMember[];
  selection: StoredTrain['selection'];
  system?: string;
  /** The first denial of a permission. */
  denial?: NotAllowedError;
}

const idOf = ({ snapshot, stage }: Row) =>
  memberId({ pipelineId: snapshot.pipelineId, stage: stage?.name });

/**
 * Composes a train: chooses the versions, orders them, and dry-runs each member's
 * request as the caller.
 *
 * @throws InputError
 */
export async function planTrain(
  services: TrainServices,
  caller: Caller,
  request: TrainRequest,
  { refresh = false } = {},
): Promise<PlannedTrain> {
  const { access } = services;
  const { environment } = request;
  caller.prepare([promotionCreatePermission]);
  const selection = await selectPipelines(services, caller, request, refresh);
  const rows = await readRows(access, caller, request, selection);
  const going = rows.filter(it => it.status === 'member');
  if (going.length > MAX_TRAIN_MEMBERS) {
    throw new InputError(
      `A train can have ${MAX_TRAIN_MEMBERS} members, and this one would have ${going.length}. Release it in parts.`,
    );
  }
  const members = toMembers(rows, caller);
  const checks = await mapMembers(going, row =>
    checkMember(access, caller, row, members),
  );
  const checked = rows.map(row => ({
    ...row,
    wave: undefined,
    ...checks[going.indexOf(row)],
  }));
  const shown = [
    ...checked.map(row => toPlanRow(row, access.now())),
    ...selection.invalid.map(toInvalidRow),
  ];
  const system = findSharedSystem(rows);
  const date = access.now().toISOString().slice(0, 10);
  const plan = {
    environment,
    title: `${system ? entityName(system) : 'Release'} to ${environment}, ${date}`,
    digest: digestOf(
      shown
        .filter(it => it.wave)
        .map(it => [it.id, it.wave, it.freight, it.replaces]),
    ),
    rows: shown.toSorted(compareWaves),
    existing: findExistingTrain(rows),
  };
  return {
    plan,
    members,
    selection: rows.flatMap(
      ({ snapshot: { pipelineId }, selected: freight }) =>
        freight ? { pipelineId, freight } : [],
    ),
    system,
    denial: checks.find(it => it.denial)?.denial,
  };
}

async function readRows(
  access: PipelineAccess,
  caller: Caller,
  request: TrainRequest,
  { snapshots, versions }: Selection,
): Promise<Row[]> {
  const { environment } = request;
  const choices = await resolveChoices(access, caller, request, snapshots);
  const columns = new Set<string>();
  const all = await mapMembers(snapshots, async initial => {
    const { pipelineId, summary, pipeline } = initial;
    const view = await caller.stageView(summary, pipeline.stages);
    pipeline.stages
      .filter(it => view.sees(it.name))
      .forEach(it => columns.add(fleetEnvironment(it)));
    const options = {
      environment,
      sees: (name: string) => view.sees(name),
      choices: choices.filter(it => it.pipelineId === pipelineId),
      versions: versions?.get(pipelineId),
      now: access.now(),
    };
    return querySnapshot(access, initial, snapshot =>
      planRows(snapshot, options),
    );
  });
  if (!columns.has(environment)) {
    throw new InputError(
      `environment: no selected pipeline has a stage in ${environment}. Use ${formatList([...columns], 'or') || 'pipelines with a valid document'}.`,
    );
  }
  return all.flat();
}

function resolveChoices(
  { store }: PipelineAccess,
  caller: Caller,
  { members = [] }: TrainRequest,
  snapshots: Selection['snapshots'],
) {
  return mapMembers(
    members,
    async ({
      pipeline,
      freight,
      ...choice
    }): Promise<RowChoice & { pipelineId: string }> => {
      const { id } =
        snapshots.find(it => it.pipelineId === pipeline)?.summary ??
        (await resolvePipeline(store, caller, pipeline));
      if (!snapshots.some(it => it.pipelineId === id)) {
        throw new InputError(
          `members: ${pipeline} is not among the selected pipelines.`,
        );
      }
      const found = await Promise.all(
        (freight ?? []).map(name => resolveFreight(store, id, name)),
      );
      return {
        ...choice,
        pipelineId: id,
        ...(freight && { freight: found.map(it => it.id) }),
      };
    },
  );
}

/** Orders the rows that go, by the catalog and their `dependency` requirements, unless the user has set a wave. */
function toMembers(
  rows: Row[],
  { actor: { ref, kind } }: Caller,
): StoredMember[] {
  const dependenciesOf = (row: Row) => {
    const refs = listRelated(row, RELATION_DEPENDS_ON);
    return [
      ...rows.filter(it => refs.includes(it.snapshot.entityRef)).map(idOf),
      ...listRequired(row),
    ];
  };
  const waves = assignWaves(
    rows.map(it => ({
      id: idOf(it),
      after: dependenciesOf(it),
      isMember: it.status === 'member',
    })),
  );
  const going = rows.filter(it => it.status === 'member');
  const waveOf = (row: Row) => row.wave ?? waves.get(idOf(row))!;
  const renumber = renumberWaves(going.map(waveOf));
  return going.map(row => ({
    pipelineId: row.snapshot.pipelineId,
    stage: row.stage!.name,
    wave: renumber(waveOf(row)),
    freight: row.freight.map(it => it.id),
    versions: row.freight.flatMap(it => it.artifacts.map(artifactVersion)),
    // Keep only dependencies in earlier waves. The members of a dependency cycle
    // share a wave, so none of them can be required to go first.
    requires: listRequired(row).filter(
      id => waves.get(id)! < waves.get(idOf(row))!,
    ),
    requester: {
      ref,
      kind,
      permitted: { environment: row.stage!.environment },
    },
  }));
}

function listRelated({ snapshot }: Row, type: string): string[] {
  return ((snapshot.entity as Entity).relations ?? [])
    .filter(it => it.type === type)
    .map(it => it.targetRef);
}

/** Lists the member IDs of the stages that a row's `dependency` requirements refer to. */
function listRequired({ snapshot, stage }: Row): string[] {
  const gates = stage
    ? stageGates(snapshot, stage).flatMap(({ gate }) =>
        gate?.kind === 'dependency' ? gate : [],
      )
    : [];
  return snapshot.dependencies
    .filter(it =>
      gates.some(
        gate => gate.relation === it.relation && gate.stage === it.stage,
      ),
    )
    .map(memberId);
}

/** Authorizes and dry-runs the request of a row that would go. */
async function checkMember(
  access: PipelineAccess,
  caller: Caller,
  row: Row,
  members: StoredMember[],
): Promise<
  Pick<Row, 'status' | 'message' | 'wave'> & { denial?: NotAllowedError }
> {
  const { snapshot } = row;
  const member = members.find(it => memberId(it) === idOf(row))!;
  const denial = await caller
    .assertInStage(promotionCreatePermission, snapshot.summary, row.stage!)
    .then(
      () => undefined,
      error =>
        error instanceof NotAllowedError ? error : Promise.reject(error),
    );
  if (denial) {
    return { status: 'refused', message: denial.message, denial };
  }
  if (
    members.some(
      it => member.requires.includes(memberId(it)) && it.wave >= member.wave,
    )
  ) {
    return {
      status: 'refused',
      message:
        'It has a dependency requirement on a member that is not in an earlier wave.',
      wave: member.wave,
    };
  }
  const train = { id: 'preview', title: '', members };
  const { promotion, refusal } = await previewMember(access, caller, snapshot, {
    intent: toMemberIntent(train, member),
    actor: member.requester,
    membership: toMembership(train, member),
  });
  if (!promotion) {
    return { status: 'refused', message: refusal };
  }
  const warning = findWarning(row, promotion.decision);
  if (warning && !row.isChosen) {
    return {
      status: 'needsChoice',
      message: `${formatList(row.freight.map(displayVersion))}: ${warning} Choose the version to release it anyway.`,
    };
  }
  const blocker = !promotion.request?.awaitsTurn && promotion.message;
  return {
    status: 'member',
    wave: member.wave,
    message: [warning, blocker].filter(Boolean).join(' ') || undefined,
  };
}

/** Returns what the promote dialog would ask a user to confirm. */
function findWarning(
  { snapshot, stage, freight }: Row,
  decision: Decision,
): string | undefined {
  const hasFailed = stageFailures(snapshot, stage!).some(failure =>
    freight.some(it => it.id === failure.freight),
  );
  // A user can deploy an older version without marking the newer one, which leaves no objection.
  const wasTakenBack = freight.some(
    ({ id, origin, status }) =>
      snapshotIndex(snapshot).current(stage!.name, origin) !== id &&
      isVerifiedIn(status, stage!.name),
  );
  return [
    ...listCautions(decision).map(it => it.message),
    ...memberDecisions(decision).map(it => it.overwrites),
    hasFailed ? `This version has failed in ${stage!.name} before.` : undefined,
    wasTakenBack
      ? `${stage!.name} had this version before, and went back.`
      : undefined,
  ].find(Boolean);
}

function toPlanRow(row: Row, now: Date): TrainPlanRow {
  const { snapshot, stage, status, message, wave } = row;
  const freight = row.freight.map(it => it.id);
  const isOpen = stage && status !== 'external' && status !== 'later';
  const choices = isOpen
    ? mainOrigins(stage.freight).flatMap(origin =>
        listChoices({ snapshot, stage, origin }, now),
      )
    : [];
  const replaces =
    isOpen && status !== 'skipped'
      ? replacedIn(snapshot, stage.name, freight).freight
      : [];
  return {
    id: idOf(row),
    pipeline: pipelineName(snapshot.summary),
    stage: stage?.name,
    status,
    wave,
    message,
    ...nameVersions(snapshot.freight, {
      freight,
      replaces,
      choices: choices.map(it => it.id),
    }),
  };
}

function toInvalidRow(summary: PipelineSummary): TrainPlanRow {
  return {
    id: memberId({ pipelineId: summary.id }),
    pipeline: pipelineName(summary),
    status: 'skipped',
    message: 'Its pipeline document is invalid.',
    freight: [],
    replaces: [],
  };
}

function findSharedSystem(rows: Row[]): string | undefined {
  const [first, ...others] = rows.map(row =>
    [row.snapshot.entityRef, ...listRelated(row, RELATION_PART_OF)].find(it =>
      it.startsWith('system:'),
    ),
  );
  return others.every(it => it === first) ? first : undefined;
}

/**
 * Returns the ID of the train that already covers all rows, as when a CI job runs
 * again. Some of its members may have been released or have failed since the first run.
 */
function findExistingTrain(rows: Row[]): string | undefined {
  const membershipOf = ({ snapshot, stage }: Row) =>
    stage && findMembership(snapshot, stage.name);
  const [first] = rows.flatMap(row => membershipOf(row) ?? []);
  const isCovered = (row: Row) => {
    const { trainId, freight = [] } = membershipOf(row) ?? {};
    const ids = row.freight.map(it => it.id);
    return trainId
      ? trainId === first.trainId &&
          (row.status === 'skipped' ||
            (row.status === 'refused' && isSameFreight(ids, freight)))
      : ['skipped', 'leftOut', 'external', 'later'].includes(row.status);
  };
  return first && !first.isUndo && rows.every(isCovered)
    ? first.trainId
    : undefined;
}
