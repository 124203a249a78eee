import {
  Board,
  BoardStage,
  Condition,
  ConditionWatch,
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  investigate,
  PipelineSnapshot,
  toServingView,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  stageFacts,
  stageFindings,
} from '@promotions/backstage-plugin-promotions-backend/planner';
import { makeStep } from './promotion';

const PUSH = { id: 'push', uses: 'git-push', with: {} } as StepDefinition;

/**
 * Adds `serving`, findings and the investigation as the backend does, from the records that
 * the board stands for. A stage that has findings keeps them.
 *
 * @param more - facts that no field of the board stands for
 */
export function withFindings(board: Board, more?: Partial<StageFacts>): Board {
  const source = toRecords(board);
  const stages = board.stages.map((stage, index) => {
    const { rollback, noWayBack, suggestion, autoPromotion, links } = stage;
    const facts = {
      ...stageFacts(source, source.pipeline.stages[index]),
      rollback,
      noWayBack,
      suggestion,
      autoPromotion,
      isAutomatic: autoPromotion.enabled,
      links,
      ...more,
    };
    const { desired = [], serving = toServingView({ ...facts, desired }) } =
      stage;
    if (stage.findings.length > 0) {
      return { ...stage, serving };
    }
    const findings = stageFindings(facts, new Date(board.at));
    const { investigation = investigate(facts, findings) } = stage;
    return {
      ...stage,
      serving,
      findings,
      ...(investigation && { investigation }),
    };
  });
  return { ...board, stages };
}

function toRecords(board: Board): PipelineSnapshot {
  const collect = <T>(read: (stage: BoardStage) => T[]) =>
    board.stages.flatMap(stage =>
      read(stage).map(record => ({ ...record, stage: stage.name })),
    );
  return {
    pipelineId: board.pipeline.id,
    entityRef: board.pipeline.entityRef,
    revision: 1,
    entity: {},
    events: [],
    asking: [],
    earlierStays: [],
    passiveSteps: [],
    setupProblems: {},
    taskAuthorizations: [],
    unresolvedFailures: [],
    autoPromotion: {},
    autoRollback: {},
    mandatoryGates: {},
    freezes: {},
    approvals: [],
    overrides: [],
    locks: [],
    checks: [],
    dependencies: [],
    people: { owners: [], members: {}, unknownUsers: [] },
    pipeline: {
      name: board.pipeline.name,
      origins: board.origins.map(name => ({
        name,
        subscriptions: [],
        creation: 'Automatic',
      })),
      stages: board.stages.map(toStage),
    },
    freight: [...board.freight, ...(board.namedFreight ?? [])],
    current: collect(it => it.current),
    targets: collect(it =>
      it.targets.flatMap(({ name, state }) =>
        state ? { ...state, target: name } : [],
      ),
    ),
    desiredStates: collect(it => it.desired ?? []),
    conditions: collect(it => it.conditions.map(withHistory)),
    // A run belongs to the current version if both began at the same instant.
    runs: collect(({ run, current }) =>
      current.flatMap(({ freight, since }) =>
        run?.freight === freight ? { ...run, startedAt: since } : [],
      ),
    ),
    tasks: collect(it => it.tasks),
    promotions: collect(({ promotion, queue, lastPromotion }) =>
      [
        promotion,
        ...queue,
        lastPromotion && {
          finishedAt: lastPromotion.createdAt,
          ...lastPromotion,
        },
      ].flatMap(it => it ?? []),
    ),
    activeSteps: collect(({ promotion, waitingSteps = [] }) =>
      waitingSteps.map((step, index) => ({
        ...makeStep(index, `step-${index}`, 'wait', {
          ...step,
          state: 'Running',
        }),
        work: { kind: 'promotion' as const, id: promotion?.id ?? '' },
      })),
    ),
    waits: collect(({ asks = [] }) =>
      asks.map(({ freight, requirements: [{ id }] }) => ({
        kind: 'approval' as const,
        key: id,
        gate: id,
        freight,
      })),
    ),
    holds: collect(it => it.holds),
    originNotes: board.originNotes ?? [],
    pausedSince: board.automationPaused ? board.at : undefined,
    overrideContacts:
      board.stages.find(it => it.contacts)?.contacts?.override ?? [],
  };
}

function toStage(stage: BoardStage): Stage {
  const { name, labels, requiredTargets, controlFlow, external } = stage;
  return {
    name,
    labels,
    freight: stage.requests,
    targets: controlFlow ? [] : stage.targets,
    requiredTargets,
    healthy:
      stage.healthy ??
      (stage.conditions.some(it => it.type === 'Healthy') ? ['Healthy'] : []),
    conditions: stage.conditions.map(
      ({ type, target }) => ({ type, target }) as ConditionWatch,
    ),
    gates: stage.gates.map(({ gate }) => gate),
    promotion: {
      vars: {},
      steps: controlFlow || external ? [] : [PUSH],
      manual: false,
    },
    ...(external && { external: { steps: [] } }),
  };
}

/** Unless a test says otherwise, a condition was true until its last transition. */
function withHistory(condition: Condition): Condition {
  const { status, lastTransitionAt } = condition;
  return {
    healthyUntil: lastTransitionAt,
    ...(status === 'False' && { downSince: lastTransitionAt }),
    ...condition,
  };
}
