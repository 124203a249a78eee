import type { TraceLine } from '../replica/FaultPoints';
import { EFFECTS } from './documents';
import { checkEffects, readStoredSteps } from './effects';
import { Journey } from './journey';
import { TestCluster } from './TestCluster';
import { checkIdle } from './idle';
import { Report } from './Report';

/** What the checks need to know about a run. */
export interface RunInfo {
  trace: TraceLine[];
  /** A replica had a skewed clock, so the timeline may be out of order. */
  wrongClock?: boolean;
}

/**
 * Checks all invariants after the journeys have ended, and returns the
 * violations.
 */
export async function checkAll(
  cluster: TestCluster,
  report: Report,
  journeys: Journey[],
  runInfo: RunInfo,
): Promise<string[]> {
  const problems = [...(await checkIdle(cluster, report))];
  for (const journey of journeys) {
    const found = [
      ...(await checkOutcome(cluster, report, journey, runInfo)),
      ...checkEffects(
        cluster,
        report,
        journey,
        runInfo,
        Object.values(EFFECTS).flat(),
        await readStoredSteps(cluster),
      ),
    ];
    problems.push(
      ...found.map(
        problem => `${journey.pipeline} ${journey.version}: ${problem}`,
      ),
    );
  }
  return problems;
}

/** Checks what is stored and pushed for the latest journey of a pipeline. */
export async function checkOutcome(
  cluster: TestCluster,
  report: Report,
  journey: Journey,
  runInfo: Pick<RunInfo, 'wrongClock'> = {},
): Promise<string[]> {
  const client = cluster.client();
  const base = `/pipelines/${journey.pipelineId}`;
  const promotions: any[] = [];
  const problems: string[] = [];
  for (const stage of ['dev', 'prod']) {
    const { items } = await client.request(
      `${base}/promotions?stage=${stage}&limit=100`,
    );
    const own = items.filter((each: any) =>
      each.freight.includes(journey.freight),
    );
    report.checked('lost');
    if (own.length !== 1 || own[0].phase !== 'Succeeded') {
      problems.push(
        `promotions to ${stage}: ${
          own
            .map((each: any) => `${each.phase} (${each.message ?? ''})`)
            .join(', ') || 'none'
        }, expected exactly one Succeeded`,
      );
    }
    promotions.push(...own);
    const runs = await client.request(
      `${base}/runs?stage=${stage}&freight=${journey.freight}`,
    );
    report.checked('ended');
    const states = runs.items.map((each: any) => each.state).join(', ');
    if (states !== 'Succeeded') {
      problems.push(
        `runs in ${stage}: ${states || 'none'}, expected Succeeded`,
      );
    }
  }
  return [
    ...problems,
    ...(await checkTimeline(cluster, report, journey, promotions, runInfo)),
    ...(await checkEvent(cluster, report, journey)),
    ...(await checkGit(cluster, report, promotions)),
  ];
}

/** Oldest first. */
async function timelineOf(
  cluster: TestCluster,
  journey: Journey,
): Promise<any[]> {
  const { items } = await cluster
    .client()
    .request(
      `/pipelines/${journey.pipelineId}/timeline?freight=${journey.freight}&limit=100`,
    );
  return items.reverse();
}

async function checkTimeline(
  cluster: TestCluster,
  report: Report,
  journey: Journey,
  promotions: any[],
  { wrongClock }: Pick<RunInfo, 'wrongClock'>,
): Promise<string[]> {
  const timeline = await timelineOf(cluster, journey);
  const problems: string[] = [];
  const expect = (what: string, entries: any[], kinds: string[]) => {
    report.checked('timeline');
    const found = entries.map(entry => entry.kind);
    if (wrongClock) {
      found.sort((item, other) => kinds.indexOf(item) - kinds.indexOf(other));
    }
    if (found.join(', ') !== kinds.join(', ')) {
      problems.push(
        `timeline of ${what}: ${found.join(', ')}; expected ${kinds.join(
          ', ',
        )}`,
      );
    }
  };
  for (const { id, stage } of promotions) {
    expect(
      `the promotion to ${stage}`,
      timeline.filter(
        entry =>
          entry.promotionId === id && entry.kind.startsWith('promotion.'),
      ),
      ['promotion.created', 'promotion.started', 'promotion.succeeded'],
    );
  }
  const ofKind = (kind: string) =>
    timeline.filter(entry => entry.kind === kind);
  expect('the freight', ofKind('freight.created'), ['freight.created']);
  for (const stage of ['dev', 'prod']) {
    expect(
      `verification in ${stage}`,
      ofKind('stage.verified').filter(entry => entry.stage === stage),
      ['stage.verified'],
    );
  }
  return problems;
}

/**
 * Reads the tables directly, because an accepted event must also have been
 * applied.
 */
async function checkEvent(
  cluster: TestCluster,
  report: Report,
  { event, version, revision = version, pipelineId }: Journey,
): Promise<string[]> {
  const rows = await cluster
    .database('deployment_events')
    .where({ event_id: event })
    .select('event', 'outcome', 'settled_at');
  const [row] = rows;
  const states = await cluster
    .database('target_states')
    .where({ pipeline_id: pipelineId, stage: 'dev', target: 'dev' })
    .select('revision');
  report.checked('event');
  const problems: string[] = [];
  if (rows.length !== 1 || row.event !== null || row.settled_at === null) {
    problems.push(
      `the event is ${row ? `not settled, ${JSON.stringify(row)}` : 'missing'}`,
    );
  }
  if (states.length !== 1 || states[0].revision !== revision) {
    problems.push(
      `unexpected target state after the event: ${JSON.stringify(states)}`,
    );
  }
  return problems;
}

/** Checks the branch and the git server's push log. */
async function checkGit(
  cluster: TestCluster,
  report: Report,
  promotions: any[],
): Promise<string[]> {
  const commits = (
    await cluster.gitLog('%H%x1e%(trailers:key=Promotion,valueonly)')
  ).map(line => line.trim().split('\x1e'));
  const pushes = await cluster.git.pushes.read();
  const age = (commit: string) =>
    commits.findIndex(([hash]) => hash === commit);
  return promotions
    .filter(({ stage }) => stage === 'dev')
    .flatMap(({ id }) => {
      report.checked('git');
      const own = commits.filter(([, promotion]) => promotion?.trim() === id);
      // A push may contain the commits of several promotions.
      const moves = pushes.filter(push =>
        own.some(
          ([hash]) => age(push.new) <= age(hash) && age(hash) < age(push.old),
        ),
      );
      return own.length === 1 && moves.length === 1
        ? []
        : [
            `${own.length} commits on the branch in ${moves.length} pushes, expected 1`,
          ];
    });
}
