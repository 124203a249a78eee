import * as fc from 'fast-check';
import {
  propertyRuns,
  aSnapshot,
  MINUTE,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  canAbort,
  canRerun,
  isUnfinished,
  PipelineSnapshot,
  isRunOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StageRun,
  StageTask,
  TaskDefinition,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { reported, runs } from './line';
import { aTask, Phases, stageWithTasks } from './tasks';
import { applyToSnapshot, noChanges, UntypedPassChanges } from '../changes';
import { planPass } from '../planPass';
import { abortRun, rerunRun } from '../reruns';

/** An event that affects a stage and its runs. */
export type ScenarioEvent =
  | { kind: 'task'; name: string; state: StageTask['state'] }
  | { kind: 'time'; minutes: number }
  | { kind: 'target'; phase: 'Started' | 'Succeeded' | 'Failed' }
  | { kind: 'freight' }
  | { kind: 'rerun'; phase: TaskPhase }
  | { kind: 'abort' }
  | {
      kind: 'document';
      phases: Phases;
    };

const NAMES = ['a', 'b', 'c', 'd'];

const tasks = (names: string[]): fc.Arbitrary<TaskDefinition[]> =>
  fc
    .subarray(names)
    .chain(chosen =>
      fc.tuple(
        ...chosen.map(name =>
          fc.boolean().map(blocking => aTask(name, { blocking })),
        ),
      ),
    );

const phases = fc.record(
  {
    verification: fc.record(
      {
        timeout: fc.integer({ min: 1, max: 10 }).map(m => m * MINUTE),
        failFast: fc.boolean(),
        tasks: tasks(['a', 'b', 'c']),
      },
      { requiredKeys: ['tasks'] },
    ),
    promotionTasks: tasks(['c', 'd']),
    failFast: fc.boolean(),
  },
  { requiredKeys: [] },
);

const scenarioEvent: fc.Arbitrary<ScenarioEvent> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constant('task' as const),
      name: fc.constantFrom(...NAMES),
      state: fc.constantFrom(
        'Progressing',
        'Succeeded',
        'Succeeded',
        'Succeeded',
        'Failed',
        'Deprecated',
        'Unknown',
      ),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('time' as const),
      minutes: fc.integer({ min: 1, max: 6 }),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('target' as const),
      phase: fc.constantFrom('Started', 'Succeeded', 'Succeeded', 'Failed'),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: 'freight' as const }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('rerun' as const),
      phase: fc.constantFrom('verification', 'promotionTasks'),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: 'abort' as const }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('document' as const), phases }),
  },
);

const scenarios = fc.record({
  phases,
  targets: fc.constantFrom<string[][]>([], ['prod']),
  happenings: fc.array(scenarioEvent, { minLength: 5, maxLength: 40 }),
});

type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

export interface World {
  snapshot: PipelineSnapshot;
  now: Date;
}

/** prod runs f1, and no pass has run yet. */
function begin(scenario: Scenario): World {
  const stage = stageWithTasks('prod', scenario.phases, {
    targets: scenario.targets,
  });
  const snapshot = aSnapshot([stage], {
    freight: [someFreight('f1')],
    current: [runs('prod', 'f1')],
  });
  return { snapshot, now: NOW };
}

/** The run of prod's current freight. */
export function runOf({
  runs: all,
  current,
}: PipelineSnapshot): StageRun | undefined {
  return all.find(run => current.some(entry => isRunOf(run, entry)));
}

/** Applies an event, or returns the world unchanged if it does not apply. */
function applyEvent({ snapshot, now }: World, what: ScenarioEvent): World {
  const write = (changes: Partial<UntypedPassChanges>): World => ({
    snapshot: applyToSnapshot(snapshot, { ...noChanges(), ...changes }),
    now,
  });
  const run = runOf(snapshot);
  const actor = 'user:default/rita';
  switch (what.kind) {
    case 'task': {
      const task = snapshot.tasks.find(
        ({ name, runId, round, ...rest }) =>
          name === what.name &&
          runId === run?.id &&
          round === run.round &&
          isUnfinished(rest),
      );
      return task
        ? write({
            tasksUpdated: [
              {
                id: task.id,
                state: what.state,
                ...(!isUnfinished(what) && { finishedAt: now.toISOString() }),
              },
            ],
          })
        : { snapshot, now };
    }
    case 'time':
      return {
        snapshot,
        now: new Date(now.getTime() + what.minutes * MINUTE),
      };
    case 'target':
      return write({
        targets: [
          {
            ...reported('prod', snapshot.current[0].freight, what.phase),
            at: now.toISOString(),
            receivedAt: now.toISOString(),
          },
        ],
      });
    case 'freight': {
      const freight = someFreight(`f${snapshot.freight.length + 1}`);
      return write({
        freightCreated: [freight],
        entered: [runs('prod', freight.id, now.toISOString())],
      });
    }
    case 'rerun': {
      const { phase } = what;
      return run && canRerun({ snapshot, run, phase }).possible
        ? write(rerunRun({ snapshot, run, phase, actor, now }))
        : { snapshot, now };
    }
    case 'abort':
      return run && canAbort({ snapshot, run }).possible
        ? write(abortRun({ snapshot, run, actor, now }))
        : { snapshot, now };
    default: {
      const [stage] = snapshot.pipeline.stages;
      const {
        verification: _verification,
        promotionTasks: _promotionTasks,
        failFast: _failFast,
        ...rest
      } = stage;
      return {
        snapshot: {
          ...snapshot,
          pipeline: {
            ...snapshot.pipeline,
            stages: [{ ...rest, ...what.phases }],
          },
        },
        now,
      };
    }
  }
}

/** Runs a pass with IDs that depend only on the snapshot. */
export function runPass({ snapshot, now }: World) {
  let next = snapshot.runs.length + snapshot.tasks.length;
  return planPass({ snapshot, now, newId: () => `id-${++next}` });
}

/**
 * Applies each event of the scenario, followed by a pass.
 *
 * @param check - Called with the state before and after each event.
 */
function runScenario(
  scenario: Scenario,
  check: (state: {
    before: World;
    what?: ScenarioEvent;
    happened: World;
    planned: ReturnType<typeof runPass>;
    after: World;
  }) => void,
) {
  let before = begin(scenario);
  for (const what of [undefined, ...scenario.happenings]) {
    const happened = what ? applyEvent(before, what) : before;
    const planned = runPass(happened);
    const after = { snapshot: planned.snapshot, now: happened.now };
    check({ before, what, happened, planned, after });
    before = after;
  }
}

/** Asserts that the check holds after every event of any scenario. */
export const always = (check: Parameters<typeof runScenario>[1]) =>
  fc.assert(
    fc.property(scenarios, scenario => runScenario(scenario, check)),
    { numRuns: propertyRuns(300) },
  );
