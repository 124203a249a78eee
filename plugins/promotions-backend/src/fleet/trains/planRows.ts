import { InputError } from '@backstage/errors';
import {
  compareFreight,
  FreightWithStatus,
  Stage,
  TrainPlanRow,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeExternal,
  displayVersion,
  findMembership,
  fleetEnvironment,
  formatList,
  isControlFlow,
  mainOrigins,
  promotionName,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { EngineSnapshot } from '../../engine/administration/rules';
import { findFreight } from '../../engine/lookup';
import { hasPromotionEnded } from '../../planner/pass/state/work';
import {
  findSettledVersion,
  findTestedVersion,
  listDeployingUpstreams,
  VersionChoice,
} from '../../planner/trains/chooseVersions';

/** A user's change to the default plan, with the IDs of its freight. */
export type RowChoice = Omit<
  NonNullable<TrainRequest['members']>[number],
  'pipeline'
>;

/** A row of the plan, before the waves and the dry run. */
export interface Row extends Pick<TrainPlanRow, 'status' | 'message' | 'wave'> {
  snapshot: EngineSnapshot;
  stage?: Stage;
  freight: FreightWithStatus[];
  /** IDs of the chosen freight of all origins, also of those that do not change. */
  selected?: string[];
  /** Whether the user has named a version, and so accepts its warnings. */
  isChosen?: boolean;
}

interface RowOptions {
  environment: string;
  sees(stage: string): boolean;
  choices: RowChoice[];
  /** IDs of the freight of the train that is continued. */
  versions?: string[];
  now: Date;
}

const HIDDEN_STAGE = 'a stage that you cannot view';

/** Decides what a train does in each of a pipeline's stages in the destination. */
export function planRows(snapshot: EngineSnapshot, options: RowOptions): Row[] {
  const { environment, sees, choices } = options;
  const stages = snapshot.pipeline.stages.filter(
    it =>
      sees(it.name) &&
      !isControlFlow(it) &&
      fleetEnvironment(it) === environment,
  );
  const unknown = choices.find(
    ({ stage }) => stage && !stages.some(it => it.name === stage),
  );
  if (unknown) {
    throw new InputError(
      `members: ${snapshot.pipeline.name} has no stage ${unknown.stage} in ${environment}.`,
    );
  }
  if (stages.length === 0) {
    return [
      {
        snapshot,
        freight: [],
        status: 'skipped',
        message: `It has no stage in the environment ${environment}.`,
      },
    ];
  }
  const rows = new Map<Stage, Row>();
  const plan = (stage: Stage): Row => {
    if (!rows.has(stage)) {
      const ahead = mainOrigins(stage.freight)
        .flatMap(origin => listDeployingUpstreams({ snapshot, stage, origin }))
        .filter(
          it =>
            stages.includes(it) &&
            ['member', 'needsChoice', 'refused', 'later'].includes(
              plan(it).status,
            ),
        );
      const names = formatList([...new Set(ahead.map(it => it.name))]);
      rows.set(stage, {
        snapshot,
        stage,
        ...(ahead.length > 0
          ? {
              freight: [],
              status: 'later',
              message: `It follows ${names}, and is left for the next train.`,
            }
          : planStage(snapshot, stage, options)),
      });
    }
    return rows.get(stage)!;
  };
  return stages.map(plan);
}

function planStage(
  snapshot: EngineSnapshot,
  stage: Stage,
  options: RowOptions,
): Omit<Row, 'snapshot'> {
  const own = options.choices.filter(
    it => (it.stage ?? stage.name) === stage.name,
  );
  const {
    freight: named = [],
    wave,
    leaveOut,
  }: RowChoice = Object.assign({}, ...own);
  if (stage.external) {
    return {
      freight: [],
      status: 'external',
      message: describeExternal(stage),
    };
  }
  const all = chooseVersions(snapshot, stage, named, options);
  // Omit the versions that the stage already runs and has verified. Promoting
  // them would only write the same values again.
  const freight = all.flatMap(({ freight: it }) =>
    it &&
    findSettledVersion({ snapshot, stage, origin: it.origin })?.freight !== it
      ? it
      : [],
  );
  const why = all.find(it => it.why)?.why;
  if (leaveOut) {
    return { freight, status: 'leftOut' };
  }
  if (why) {
    return { freight, status: 'needsChoice', message: why };
  }
  const selected = all.flatMap(it => it.freight?.id ?? []);
  if (freight.length === 0) {
    return {
      selected,
      freight: all.flatMap(it => it.freight ?? []),
      status: 'skipped',
      message: `${stage.name} has this version already.`,
    };
  }
  const message = findObstacle(snapshot, stage, freight);
  return {
    freight,
    wave,
    selected,
    isChosen: named.length > 0,
    status: message ? 'refused' : 'member',
    message,
  };
}

function chooseVersions(
  snapshot: EngineSnapshot,
  stage: Stage,
  named: string[],
  { versions, sees, now }: RowOptions,
): VersionChoice[] {
  const origins = mainOrigins(stage.freight);
  const chosen = named.map(id => findFreight(snapshot, id));
  const stray = chosen.find(
    (it, index) =>
      !origins.includes(it.origin) ||
      chosen.findIndex(other => other.origin === it.origin) < index,
  );
  if (stray) {
    throw new InputError(
      `members: ${stage.name} of ${snapshot.pipeline.name} takes one version from each of ${formatList(origins)}, so it cannot take ${displayVersion(stray)}.`,
    );
  }
  const given = [
    ...chosen,
    ...(versions ?? []).map(id => findFreight(snapshot, id)),
  ];
  return origins.flatMap(origin => {
    const freight = given.find(it => it.origin === origin);
    if (freight || versions) {
      return freight ? { freight } : [];
    }
    return findTestedVersion({ snapshot, stage, origin }, now, it =>
      sees(it.name) ? it.name : HIDDEN_STAGE,
    );
  });
}

function findObstacle(
  snapshot: EngineSnapshot,
  { name }: Stage,
  freight: FreightWithStatus[],
): string | undefined {
  const train = findMembership(snapshot, name);
  if (train) {
    return `${name} is in the train “${train.title}”.`;
  }
  const open = snapshot.promotions.find(
    it => it.stage === name && !hasPromotionEnded(it),
  );
  if (open) {
    return `The ${promotionName(snapshot, open)} is still open. Wait for it, or ${open.startedAt ? 'abort' : 'withdraw'} it.`;
  }
  const newer = freight.flatMap(it => {
    const current = snapshotIndex(snapshot).currentFreight(name, it.origin);
    return current && compareFreight(current, it) < 0
      ? displayVersion(current)
      : [];
  });
  return newer.length > 0
    ? `${name} has the newer version ${formatList(newer)}, and a train only goes forward.`
    : undefined;
}
