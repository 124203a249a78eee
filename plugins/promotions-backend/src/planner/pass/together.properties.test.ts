import * as fc from 'fast-check';
import {
  propertyRuns,
  aCondition,
  aRequest,
  aSnapshot,
  MINUTE,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  currentSets,
  isUnfinished,
  isRunOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import type { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { withRejection } from './state/freight';
import { automatic, changed, later, pass } from './__testUtils__/line';
import { aTask, stageWithTasks } from './__testUtils__/tasks';
import { applyToSnapshot, noChanges, type PassChanges } from './changes';

const stage = stageWithTasks(
  'prod',
  { verification: { tasks: [aTask('smoke')] } },
  { freight: [aRequest(), aRequest({}, 'chart')] },
);
stage.promotion.together = true;

const EVENTS = [
  'app',
  'chart',
  'both',
  'succeed',
  'fail',
  'verify',
  'falsify',
  'propose',
  'reject',
  'lift',
] as const;
type ScenarioEvent = (typeof EVENTS)[number];

function applyEvent(
  snapshot: PipelineSnapshot,
  what: ScenarioEvent,
  at: string,
): PipelineSnapshot {
  const write = (changes: Partial<PassChanges>) =>
    applyToSnapshot(snapshot, { ...noChanges(), ...changes });
  const running = snapshot.promotions.filter(
    ({ phase }) => phase === 'Running',
  );
  switch (what) {
    case 'succeed':
    case 'fail':
      return write({
        promotionsUpdated: running.map(({ id }) => ({
          id,
          phase: what === 'fail' ? 'Failed' : 'Succeeded',
          finishedAt: at,
        })),
        entered:
          what === 'fail'
            ? []
            : running.flatMap(({ id, freight }) =>
                freight.map(item => ({
                  stage: 'prod',
                  origin: originOf(item),
                  freight: item,
                  since: at,
                  promotionId: id,
                })),
              ),
      });
    case 'verify':
    case 'falsify':
      return write({
        tasksUpdated: snapshot.tasks.map(({ id }) => ({
          id,
          state: what === 'verify' ? 'Succeeded' : 'Failed',
          finishedAt: at,
        })),
      });
    case 'propose':
      return write({
        conditions: running.map(({ freight }) =>
          aCondition('prod', 'PullRequestOpen', 'True', {
            source: 'promotion:git-wait-for-pr',
            freight: freight[0],
            observedAt: at,
          }),
        ),
      });
    case 'reject':
      return withRejection(snapshot, snapshot.freight.at(-1)?.id ?? '', {
        by: 'user:default/rita',
        at,
        reason: 'No.',
      });
    case 'lift':
      return { ...snapshot, holds: [] };
    default:
      return write({
        freightCreated: (what === 'both' ? ['app', 'chart'] : [what]).map(
          origin =>
            someFreight(`${origin}-${snapshot.freight.length}`, {
              origin,
              createdAt: at,
            }),
        ),
      });
  }
}

function originOf(id: string) {
  return id.split('-')[0];
}

type Check = (planned: ReturnType<typeof pass>, now: Date) => void;

function runScenario(scenario: ScenarioEvent[], check?: Check) {
  return scenario.reduce<PipelineSnapshot>(
    (snapshot, what, n) => {
      const now = later(n * MINUTE);
      const planned = pass(applyEvent(snapshot, what, now.toISOString()), now);
      check?.(planned, now);
      return planned.snapshot;
    },
    aSnapshot([stage], {
      autoPromotion: automatic('prod'),
      autoRollback: automatic('prod'),
    }),
  );
}

const always = (check: Check) =>
  fc.assert(
    fc.property(
      fc.array(
        fc.constantFrom<ScenarioEvent[]>(...EVENTS, 'succeed', 'succeed'),
        { minLength: 15, maxLength: 40 },
      ),
      scenario => {
        runScenario(['both', 'succeed', 'verify', ...scenario], check);
      },
    ),
    { numRuns: propertyRuns(60) },
  );

describe('in any scenario, for a stage with `together`', () => {
  it('a second pass has nothing to do', async () => {
    await always(({ snapshot }, now) =>
      expect(changed(pass(snapshot, now))).toEqual([]),
    );
  });

  it('no promotion starts with a rejected member or two of one origin', async () => {
    await always(({ snapshot }, now) => {
      for (const { freight } of snapshot.promotions.filter(
        ({ startedAt }) => startedAt === now.toISOString(),
      )) {
        expect(new Set(freight.map(originOf)).size).toBe(freight.length);
        expect(
          snapshot.freight
            .filter(({ id }) => freight.includes(id))
            .flatMap(({ status }) => status.rejections),
        ).toEqual([]);
      }
    });
  });

  it('a set has one state, and one task while it is in progress', async () => {
    await always(({ snapshot }) => {
      for (const set of currentSets(snapshot.current, stage)) {
        const runs = snapshot.runs.filter(run =>
          set.some(entry => isRunOf(run, entry)),
        );
        expect(runs.map(({ state }) => state)).toEqual(
          set.map(() => runs[0].state),
        );
        expect(
          snapshot.tasks.filter(
            task =>
              task.promotionId === set[0].promotionId && isUnfinished(task),
          ),
        ).toHaveLength(runs[0].state === 'Progressing' ? 1 : 0);
      }
    });
  });

  it('a set is rolled back as a whole', async () => {
    await always(({ snapshot, changes }) => {
      for (const { promotion } of changes.promotionsCreated.filter(
        created => created.promotion.rollbackOf,
      )) {
        const set = currentSets(snapshot.current, stage).find(
          ([first]) => first.freight === promotion.rollbackOf,
        );
        expect(promotion.freight.map(originOf)).toEqual(
          set?.map(({ origin }) => origin),
        );
      }
    });
  });

  it('an open pull request yields only to a set with all its origins', () => {
    const [first, second] = runScenario([
      'both',
      'propose',
      'chart',
    ]).promotions;
    expect(second.freight).toEqual(['app-0', 'chart-2']);
    expect(first.abortRequestedBy).toBe(`promotion:${second.id}`);

    const open = runScenario(['both', 'propose']);
    const alone = { ...second, freight: ['app-0'] };
    const { snapshot } = pass(
      { ...open, promotions: [...open.promotions, alone] },
      later(9 * MINUTE),
    );
    expect(snapshot.promotions[0].abortRequestedBy).toBeUndefined();
  });
});
