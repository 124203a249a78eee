import { NotAllowedError } from '@backstage/errors';
import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { LatestReport } from '../../database/Store';
import {
  Matcher,
  ObservedDeployments,
  ProbeSession,
  QueryResult,
} from './ObservedDeployments';
import { withReporters } from './reporters';
import { RevisionMatcher } from '../reportResolver/RevisionMatcher';
import { Probe } from './Probe';

const watch = {
  type: 'Healthy',
  uses: 'seeing',
  config: {},
  every: 1,
  timeout: 1,
  ttl: 1,
};
const baseProbe = { stage: 'dev', watch, askedBy: 'probe' as const };

const source = () => ({ reportsDeployments: true }) as ConditionSource;
const twoTargets = pipeline({
  stages: [
    {
      ...stage('dev'),
      targets: ['eu', 'us'].map(name => ({ name, labels: {} })),
    },
  ],
});

function seen(revisions: string[], images?: string[]) {
  const deployment = {
    place: 'here',
    phase: 'Succeeded' as const,
    revisions,
    images,
  };
  return {
    queriedAt: new Date(),
    outcome: { report: { status: 'True', deployment } },
  };
}

function setUp(refusal?: Error, ownMatcher?: Matcher) {
  const reported: LatestReport[] = [];
  const observed = new ObservedDeployments({
    readTargetReports: async () => [reported.at(-1)],
  });
  const matcher: Matcher = ownMatcher ?? {
    select: async (_, { revisions }) =>
      revisions.map(revision =>
        revision.startsWith('ineffective')
          ? { revision: 'old', expected: revision }
          : { revision },
      ),
    isCurrent: async (_, [{ revision }]) => revision === 'current',
    checkImages: async (_, { images: [image] = [] }) =>
      image === 'shop:other'
        ? { kind: 'contradicted', image, freight: 'a' }
        : { kind: 'confirmed' },
    isOverdue: async (_, { sender }) => sender === 'silent',
  };
  const report: ProbeSession['report'] = async ({ name: sender }, events) => {
    if (refusal) {
      throw refusal;
    }
    for (const { revision = '', phase, at, expected } of events) {
      reported.push({ revision, phase, at, receivedAt: at, sender, expected });
    }
  };
  const deployments = {
    async observe(
      probe: Probe,
      query: (fresh: boolean) => Promise<QueryResult>,
      version?: string,
    ) {
      const session = {
        probe,
        version,
        matcher,
        report,
        queryFresh: () => query(true),
        isRepeat: async () => false,
      };
      return observed.observe(session, await query(false));
    },
  };
  const see = async (cached: string[], real = cached) => {
    await deployments.observe(
      { ...baseProbe, pipelineId: 'shop', reportsFor: 'eu' },
      async fresh => seen(fresh ? real : cached),
    );
    return reported.map(({ revision }) => revision);
  };
  return { see, told: reported, deployments };
}

describe('an observed deployment', () => {
  it('is not reverted by a stale cache', async () => {
    const { see } = setUp();
    await see(['2']);
    expect(await see(['1'], ['2'])).toEqual(['2']);
    expect(await see(['1'])).toEqual(['2', '1']);
  });

  it('is reported once, although the target stores only one revision', async () => {
    const { see } = setUp();
    await see(['a', 'b']);
    expect(await see(['a', 'b'])).toEqual(['a', 'b']);
    expect(await see(['c', 'b'])).toContain('c');
  });

  it('is reported again if the old image also survives the next release', async () => {
    const { see } = setUp();
    await see(['ineffective-1']);
    expect(await see(['ineffective-2'])).toEqual(['old', 'old']);
    expect(await see(['ineffective-2'])).toHaveLength(2);
  });

  it('is reported again after another replica contradicts it', async () => {
    const { see, told: reported } = setUp();
    await see(['a', 'b']);
    reported[1].reports = [
      {
        ...reported[0],
        revision: 'c',
        origin: 'image',
        drift: false,
        sender: 'other',
      },
    ];
    expect(await see(['a', 'b'])).toEqual(['a', 'b', 'a', 'b']);
  });

  it('suggests setting a target if the stage has several', async () => {
    const { deployments, told: reported } = setUp();
    const [probe] = withReporters(twoTargets, [baseProbe], { source });
    const answer = await deployments.observe(
      { ...probe, pipelineId: 'shop' },
      async () => seen(['a']),
    );
    expect(answer.outcome).toMatchObject({
      report: {
        status: 'True',
        message: expect.stringContaining('`target` to eu or us'),
      },
    });
    expect(reported).toEqual([]);
  });

  it("is reported by the document's condition rather than a step's", () => {
    const declared = { ...baseProbe, watch: { ...watch, target: 'eu' } };
    expect(
      withReporters(twoTargets, [{ ...declared, askedBy: 'step' }, declared], {
        source,
      }).map(item => item.reportsFor),
    ).toEqual([undefined, 'eu']);
  });

  it('is reported by one condition for each target', () => {
    const watches = ['eu', 'eu', 'us'].map(target => ({
      ...baseProbe,
      watch: { ...watch, target },
    }));
    expect(
      withReporters(pipeline({ stages: [stage('dev')] }), watches, {
        source,
      }).map(item => item.reportsFor),
    ).toEqual(['eu', undefined, 'us']);
  });
});

describe('a condition without a target', () => {
  it.each([
    ['shop:promoted', { status: 'True' }],
    ['shop:other', { status: 'Unknown', reason: 'OtherImage' }],
  ])('with the running image %s is %j', async (image, expected) => {
    const answer = await setUp().deployments.observe(
      { ...baseProbe, pipelineId: 'shop' },
      async () => seen(['a'], [image]),
    );
    expect(answer.outcome).toMatchObject({ report: expected });
  });

  it('checks the same images again once the version has changed', async () => {
    const query = jest.fn();
    const matcher = new RevisionMatcher({
      query,
      commits: { read: jest.fn(), hasFailed: jest.fn() },
      now: () => new Date(0),
    });
    const { deployments } = setUp(undefined, matcher);
    for (const version of ['old', 'old', 'new']) {
      await deployments.observe(
        { ...baseProbe, pipelineId: 'shop' },
        async () => seen(['a'], ['shop:new']),
        version,
      );
    }
    expect(query).toHaveBeenCalledTimes(2);
  });
});

describe("a step's health check", () => {
  const check = {
    ...baseProbe,
    askedBy: 'step' as const,
    pipelineId: 'shop',
    reportsFor: 'eu',
  };

  it('reports for a target unless another sender does', async () => {
    const { deployments, told: reported } = setUp();
    await deployments.observe(check, async () => seen(['a']));
    await deployments.observe(check, async () => seen(['b']));
    reported[1].sender = 'ci';
    await deployments.observe(check, async () => seen(['c']));
    reported[1].sender = 'silent';
    await deployments.observe(check, async () => seen(['d']));
    expect(reported.map(({ revision }) => revision)).toEqual(['a', 'b', 'd']);
  });

  it('keeps its status if the environment accepts only other senders', async () => {
    const { deployments } = setUp(new NotAllowedError());
    const answer = await deployments.observe(check, async () => seen(['a']));
    expect(answer.outcome).toMatchObject({ report: { status: 'True' } });
  });

  it.each([
    ['current', 'False'],
    ['other', 'Unknown'],
  ])('about the %s revision is %s', async (revision, status) => {
    const answer = await setUp().deployments.observe(check, async () => ({
      queriedAt: new Date(),
      outcome: { report: { status: 'False', about: [{ revision }] } },
    }));
    expect(answer.outcome).toMatchObject({ report: { status } });
  });
});
