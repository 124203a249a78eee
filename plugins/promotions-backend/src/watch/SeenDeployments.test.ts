import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { Reported } from '../store/Store';
import { pipeline, stage } from '../store/testFixtures';
import { SeenDeployments, withReporters } from './SeenDeployments';

const watch = {
  type: 'Healthy',
  uses: 'seeing',
  config: {},
  every: 1,
  timeout: 1,
  ttl: 1,
};
const asked = { stage: 'dev', watch, askedBy: 'probe' as const };

function setUp() {
  const told: Reported[] = [];
  const deployments = new SeenDeployments(
    { readReported: async () => [told.at(-1)] },
    {
      async observe(_sender, { revision = '', phase, at }) {
        told.push({ revision, phase, at, receivedAt: at });
        return { status: 202, message: '' };
      },
    },
  );
  return async (cached: string[], real = cached) => {
    await deployments.take(
      { ...asked, pipelineId: 'shop', reportsFor: 'eu' },
      async fresh => ({
        askedAt: new Date(),
        asked: {
          report: {
            status: 'True',
            deployment: {
              place: 'here',
              phase: 'Succeeded',
              revisions: fresh ? real : cached,
            },
          },
        },
      }),
    );
    return told.map(({ revision }) => revision);
  };
}

describe('a deployment that a condition sees', () => {
  it('is not undone by a cache that is behind', async () => {
    const see = setUp();
    await see(['2']);
    expect(await see(['1'], ['2'])).toEqual(['2']);
    expect(await see(['1'])).toEqual(['2', '1']);
  });

  it('is told once, though the target keeps only one of its revisions', async () => {
    const see = setUp();
    await see(['a', 'b']);
    expect(await see(['a', 'b'])).toEqual(['a', 'b']);
    expect(await see(['c', 'b'])).toContain('c');
  });

  it('is reported by one condition for each target', () => {
    const watches = ['eu', 'eu', 'us'].map(target => ({
      ...asked,
      watch: { ...watch, target },
    }));
    const source = () => ({ reportsDeployments: true } as ConditionSource);
    expect(
      withReporters(pipeline({ stages: [stage('dev')] }), watches, {
        source,
      }).map(one => one.reportsFor),
    ).toEqual(['eu', undefined, 'us']);
  });
});
