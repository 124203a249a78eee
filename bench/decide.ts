/*
 * Measures the CPU time of decisions and boards, and how it grows with stages
 * and freight. The limit is the time to copy or serialize precomputed
 * decisions.
 *
 *   yarn bench decide
 */
import {
  Decision,
  PipelineSummary,
  StagePermissions,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createDecider,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { buildBoard } from '@promotions/backstage-plugin-promotions-backend/internal';
import { line, measure, ms, ratio } from './lib/measure';
import { makeSnapshot, NOW, Situation } from './lib/situations';

const ACTOR = 'user:default/eve';

const ALL_PERMISSIONS: StagePermissions = {
  promote: true,
  abort: true,
  clear: true,
  hold: true,
  reject: true,
  approve: true,
  override: true,
  reportCondition: true,
};

const SUMMARY: PipelineSummary = {
  id: '01K0000000000000000000000',
  entityRef: 'component:default/bench',
  name: 'bench',
  state: 'Active',
  revision: 1,
  document: { ref: 'dir:.', state: 'Good', errors: [] },
  createdAt: NOW.toISOString(),
  updatedAt: NOW.toISOString(),
};

/** Evaluates all freight for all stages, and counts the verdicts. */
function decideAll(snapshot: PipelineSnapshot): Record<string, number> {
  const decider = createDecider(snapshot, NOW, { actor: ACTOR });
  const verdicts: Record<string, number> = {};
  for (const stage of snapshot.pipeline.stages) {
    for (const freight of snapshot.freight) {
      const { verdict } = decider(stage, freight);
      verdicts[verdict] = (verdicts[verdict] ?? 0) + 1;
    }
  }
  return verdicts;
}

function collectAll(snapshot: PipelineSnapshot): Decision[] {
  const decider = createDecider(snapshot, NOW, { actor: ACTOR });
  return snapshot.pipeline.stages.flatMap(stage =>
    snapshot.freight.map(freight => decider(stage, freight)),
  );
}

/** The lower bound: looks up and copies each precomputed decision. */
function copyAll(
  snapshot: PipelineSnapshot,
  decisionsByKey: ReadonlyMap<string, Decision>,
): number {
  let requirements = 0;
  for (const stage of snapshot.pipeline.stages) {
    for (const freight of snapshot.freight) {
      const decision = decisionsByKey.get(`${stage.name}/${freight.id}`);
      if (decision) {
        const copy = {
          ...decision,
          requirements: decision.requirements.map(each => ({ ...each })),
        };
        requirements += copy.requirements.length;
      }
    }
  }
  return requirements;
}

function board(snapshot: PipelineSnapshot) {
  const work = buildBoard({
    asks: [],
    snapshot: { ...snapshot, summary: SUMMARY, wakeAt: null },
    freight: {
      items: snapshot.freight.slice(0, 50),
      total: snapshot.freight.length,
    },
    permissions: {
      stage: () => ALL_PERMISSIONS,
      createFreight: true,
      reject: true,
      refresh: true,
    },
    now: NOW,
    viewer: { ref: ACTOR },
  });
  // Run the generator without yielding to the event loop.
  while (!work.next().done);
}

const SITUATIONS: Situation[] = ['passing', 'approval', 'met'];

function benchRate(stages: number, freight: number, rounds: number) {
  const size = { stages, freight };
  line(
    `${stages} x ${freight} x 8 gates`,
    'decisions/s',
    'µs/decision',
    'Eligible',
    'Waiting',
    'Blocked',
  );
  for (const situation of SITUATIONS) {
    let verdicts: Record<string, number> = {};
    const { median } = measure(
      rounds,
      () => makeSnapshot(situation, size),
      snapshot => {
        verdicts = decideAll(snapshot);
      },
    );
    const count = stages * freight;
    line(
      `  ${situation}`,
      Math.round((count / median) * 1000).toLocaleString('en'),
      ((median / count) * 1000).toFixed(2),
      ...['Eligible', 'Waiting', 'Blocked'].map(verdict =>
        String(verdicts[verdict] ?? 0),
      ),
    );
  }
}

/** Ten times the work must not take much more than ten times as long. */
function benchLargeBoards() {
  line('board', 'min', 'median', 'p95');
  for (const situation of SITUATIONS) {
    for (const size of [
      { stages: 20, freight: 500 },
      { stages: 200, freight: 500 },
      { stages: 20, freight: 5_000 },
    ]) {
      const { min, median, p95 } = measure(
        10,
        () => makeSnapshot(situation, size),
        board,
      );
      line(
        `  ${situation}: ${size.stages} x ${size.freight}`,
        ...[min, median, p95].map(ms),
      );
    }
  }
}

function benchBoard() {
  const size = { stages: 20, freight: 500 };
  line('20 x 500 x 8 gates', 'min', 'median', 'p95');
  for (const situation of SITUATIONS) {
    const make = () => makeSnapshot(situation, size);
    const show = (name: string, times: ReturnType<typeof measure>) =>
      line(
        `  ${situation}: ${name}`,
        ms(times.min),
        ms(times.median),
        ms(times.p95),
      );
    const built = measure(40, make, board);
    show('board', built);
    const evaluated = measure(40, make, decideAll);
    show('all 10,000 decisions', evaluated);
    const decisions = collectAll(make());
    const decisionsByKey = new Map(
      decisions.map(each => [`${each.stage}/${each.freight}`, each]),
    );
    const copied = measure(40, make, snapshot =>
      copyAll(snapshot, decisionsByKey),
    );
    show('limit: copy the decisions', copied);
    line(
      `  ${situation}: ratio of evaluating to copying`,
      '',
      ratio(evaluated.median, copied.median),
    );
    show(
      'limit: serialize the decisions',
      measure(10, () => decisions, JSON.stringify),
    );
  }
}

function benchGrowth() {
  line('growth in steps of 10×', 'ms', 'µs/decision');
  for (const situation of SITUATIONS) {
    for (const freight of [20, 200, 2_000]) {
      const size = { stages: 20, freight };
      const { median } = measure(
        freight === 2_000 ? 5 : 30,
        () => makeSnapshot(situation, size),
        decideAll,
      );
      const count = 20 * freight;
      line(
        `  ${situation}: ${count.toLocaleString('en')} decisions`,
        ms(median),
        ((median / count) * 1000).toFixed(2),
      );
    }
  }
}

// Warm up the JIT compiler.
for (const situation of SITUATIONS) {
  measure(
    20,
    () => makeSnapshot(situation, { stages: 5, freight: 100 }),
    board,
  );
  measure(
    5,
    () => makeSnapshot(situation, { stages: 5, freight: 100 }),
    collectAll,
  );
}
benchBoard();
benchLargeBoards();
benchRate(1, 5_000, 10);
benchRate(50, 5_000, 3);
benchGrowth();
