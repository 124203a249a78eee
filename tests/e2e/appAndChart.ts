import { Demo } from './Demo';
import { TestPipeline, stageAfter } from './TestPipeline';

const ORIGINS = ['app', 'chart'];

/**
 * A component whose app and chart are promoted together after a release manager
 * approves.
 */
export async function appAndChart(demo: Demo, name: string) {
  const stages = ['europe', 'asia'].map(region => {
    const stage = stageAfter([], region);
    return {
      ...stage,
      freight: ORIGINS.map(origin => ({ origin, sources: { direct: true } })),
      gates: [
        {
          name: 'release',
          approval: { from: ['group:default/release-managers'] },
        },
      ],
      promotion: { ...stage.promotion, together: true },
    };
  });
  const pipeline = await TestPipeline.create(demo, name, stages, ORIGINS);
  const app = await pipeline.addVersionOf('app', '3.1.0');
  const chart = await pipeline.addVersionOf('chart', '0.9.2');
  return { pipeline, app, chart };
}
