import { workday } from './calendar';
import { Company } from './Team';
import { until } from './until';

/** The Applications of each stage. */
const STAGES = {
  dev: ['reviews-dev'],
  staging: ['reviews-staging'],
  prod: ['reviews-prod-eu', 'reviews-prod-us'],
};

const RELEASES = [
  { day: 8, hour: 11, stage: 'dev' },
  { day: 8, hour: 14, stage: 'staging' },
  { day: 5, hour: 11, stage: 'prod' },
  { day: 2, hour: 11, stage: 'dev' },
  { day: 2, hour: 14, stage: 'staging' },
] as const;

/** Another tool deploys reviews, and Promotions only observes it. */
export async function deployReviews(
  { backend, services, clock }: Company,
  id: string,
): Promise<void> {
  const lastRuns = new Map<string, string>();
  const awaitNextRun = async (stage: string) => {
    const runId = await until(
      `a release of reviews in ${stage}`,
      async () => {
        const { stages } = await backend.as('guest').getBoard(id);
        const run = stages.find(({ name }) => name === stage)?.run;
        return (
          run?.state === 'Succeeded' && run.id !== lastRuns.get(stage) && run.id
        );
      },
      () => backend.changed(id),
    );
    lastRuns.set(stage, runId);
  };
  for (const stage of Object.keys(STAGES)) {
    await awaitNextRun(stage);
  }
  for (const { day, hour, stage } of RELEASES) {
    await clock.until(workday(day, hour));
    for (const name of STAGES[stage]) {
      await services.cluster.hosted.apply('release', name);
    }
    await awaitNextRun(stage);
  }
}
