import {
  aCondition,
  aRequest,
  aSnapshot,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  PipelineSnapshot,
  PendingEvent,
  Workload,
  createDecider,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { stageFacts } from '../findings/collectFacts';
import { stageFindings } from '../findings/stageFindings';
import { automatic, pass, promotedStage } from './__testUtils__/line';
import { withConditions } from './state/conditions';

const REPOSITORY = 'ghcr.io/acme/shop';
const images = (tag: string) => [`${REPOSITORY}:${tag}`];

type Report = Pick<PendingEvent, 'phase' | 'applied'>;
const STARTED: Report = { phase: 'Started' };
const SUCCEEDED: Report = { phase: 'Succeeded' };
const DEGRADED: Report = { phase: 'Failed', applied: true };

const ROLLED_OUT = { state: 'rolledOut' } as const;
const IDLE = { state: 'idle' } as const;
const UNSEEN = {};
const CRASHING = {
  state: 'progressing' as const,
  replicas: 3,
  pods: [
    { images: images('2.0'), ready: 0, total: 1, reason: 'CrashLoopBackOff' },
    { images: images('1.0'), ready: 3, total: 3, isOld: true },
  ],
};
const FAILED = { ...CRASHING, state: 'failed' } as const;

/** An external `dev` that Argo CD reports, and a `staging` that a policy promotes to. */
class Shop {
  snapshot: PipelineSnapshot;
  wakeAt: string | null = null;
  #now = NOW.getTime();

  constructor(targets = ['eu'], requiredTargets = targets.length) {
    const dev: Stage = {
      ...promotedStage('dev', { targets }),
      requiredTargets,
      external: { steps: [] },
      healthy: ['Healthy'],
      conditions: targets.map(
        target => ({ type: 'Healthy', target, config: {} }) as never,
      ),
    };
    dev.promotion.steps = [];
    const staging = promotedStage('staging', {
      freight: [aRequest({ stages: ['dev'] })],
    });
    this.snapshot = aSnapshot([dev, staging], {
      autoPromotion: automatic('staging'),
      releaseDefaults: { progressDeadline: 600_000, healthGracePeriod: 0 },
      freight: ['1.0', '2.0'].map((tag, n) =>
        someFreight(tag, {
          createdAt: minutesAgo(60 - n),
          artifacts: [
            { kind: 'image', name: 'shop', repository: REPOSITORY, tag },
          ],
        }),
      ),
    });
  }

  /** Applies the result of a probe as the backend does: its report, and then its condition. */
  see(tag: string, report: Report, workload: Partial<Workload>, target = 'eu') {
    const at = this.wait(1);
    const event = { id: at, sender: 'argocd', at, receivedAt: at, target };
    const [revision] = images(tag);
    this.#pass({ events: [{ ...event, ...report, stage: 'dev', revision }] });
    const status = { Succeeded: 'True', Failed: 'False', Started: 'Unknown' };
    const web = { owner: target, kind: 'Deployment', name: 'web' };
    const condition = aCondition('dev', 'Healthy', status[report.phase], {
      target,
      observedAt: at,
      lastTransitionAt: at,
      ...(report === STARTED && { diagnosis: { health: 'notReady' } }),
      workloads: [{ ...web, images: images(tag), ...workload }],
    });
    this.#pass(withConditions(this.snapshot, [condition]));
    return this;
  }

  wait(seconds: number): string {
    this.#now += seconds * 1000;
    this.#pass();
    return new Date(this.#now).toISOString();
  }

  /** Whether dev has verified 2.0, and whether the policy has promoted it. */
  get progress() {
    const { freight, promotions } = this.snapshot;
    return [
      'dev' in freight[1].status.verifiedIn ? 'verified' : 'unverified',
      ...promotions.flatMap(it => (it.freight[0] === '2.0' ? 'promoted' : [])),
    ].join(' and ');
  }

  get finding() {
    return this.listFindings('dev')[0];
  }

  listFindings(name: string) {
    const stage = this.snapshot.pipeline.stages.find(it => it.name === name)!;
    return stageFindings(stageFacts(this.snapshot, stage), new Date(this.#now));
  }

  #pass(changes: Partial<PipelineSnapshot> = {}) {
    const result = pass({ ...this.snapshot, ...changes }, new Date(this.#now));
    this.snapshot = result.snapshot;
    this.wakeAt = result.wakeAt;
  }
}

it('verifies a healthy release with the probe that sees it rolled out', () => {
  const shop = new Shop().see('2.0', SUCCEEDED, ROLLED_OUT);
  expect(shop.progress).toBe('verified and promoted');
  expect(shop.finding).toMatchObject({ kind: 'verified', tone: 'success' });
});

it.each([
  ['have another version', { ...ROLLED_OUT, images: images('1.0') }],
  ['are not rolled out', { ...CRASHING, pods: [] }],
])("does not take the tool's word while the workloads %s", (_, workload) => {
  const shop = new Shop().see('2.0', SUCCEEDED, workload);
  expect(shop.progress).toBe('unverified');
});

describe('a version whose pods crash', () => {
  it('names the workload and the reason, and has not failed before its deadline', () => {
    const shop = new Shop()
      .see('1.0', SUCCEEDED, ROLLED_OUT)
      .see('2.0', STARTED, CRASHING);
    expect(shop.finding).toMatchObject({
      kind: 'podsFailing',
      needs: 'nobody',
      summary:
        'The pods of 2.0 are failing in dev: Deployment web has 0 of 3 new pods ready (CrashLoopBackOff).',
    });
    expect(shop.finding.actions[0].kind).toBe('checkPods');
  });

  it('is no longer only failing once it has missed its deadline', () => {
    const shop = new Shop().see('2.0', STARTED, FAILED);
    expect(shop.listFindings('dev').map(it => it.kind)).not.toContain(
      'podsFailing',
    );
  });

  it('is verified once it has stayed rolled out for a whole minute', () => {
    const shop = new Shop()
      .see('2.0', STARTED, CRASHING)
      .see('2.0', SUCCEEDED, ROLLED_OUT);
    shop.wait(50);
    shop.see('2.0', STARTED, CRASHING).see('2.0', SUCCEEDED, ROLLED_OUT);
    shop.wait(59);
    expect(shop.progress).toBe('unverified');
    expect(shop.wakeAt).toBe(shop.wait(1));
    expect(shop.progress).toBe('verified and promoted');
  });

  it('is not verified when it is scaled to zero before its deadline', () => {
    const shop = new Shop()
      .see('2.0', STARTED, CRASHING)
      .see('2.0', SUCCEEDED, IDLE);
    shop.wait(120);
    expect(shop.progress).toBe('unverified');
    expect(shop.finding.actions[0].kind).toBe('scaleUp');
  });

  it('advises the sync of a revert that git already has', () => {
    const shop = new Shop()
      .see('1.0', SUCCEEDED, ROLLED_OUT)
      .see('2.0', DEGRADED, {
        ...FAILED,
        outOfSync: 'behind',
        imagesInGit: images('1.0'),
      });
    expect(shop.finding.actions[0].text).toBe(
      'Git already has 1.0. Sync dev to deploy it.',
    );
    expect(shop.listFindings('dev').map(it => it.kind)).toContain('notSynced');
  });

  it.each([
    ['with', FAILED, ROLLED_OUT],
    ['without', UNSEEN, UNSEEN],
  ])(
    'stays failed when it is scaled to zero, %s access to the pods',
    (_, failing, recovered) => {
      const shop = new Shop()
        .see('2.0', DEGRADED, failing)
        .see('2.0', SUCCEEDED, IDLE);
      shop.wait(120);
      expect(shop.progress).toBe('unverified');
      expect(shop.finding.kind).toBe('deployFailed');
      expect(shop.finding.summary).toContain('scaled to zero');

      shop.see('2.0', SUCCEEDED, recovered).wait(60);
      expect(shop.progress).toBe('verified and promoted');
    },
  );

  it('has failed even if its pods were seen before its version was recognized', () => {
    const shop = new Shop()
      .see('1.0', SUCCEEDED, ROLLED_OUT)
      .see('1.0', STARTED, CRASHING)
      .see('2.0', STARTED, CRASHING)
      .see('2.0', DEGRADED, FAILED);
    shop.wait(1);
    expect(shop.finding.kind).toBe('deployFailed');
  });

  it('needs the minute in its next release too', () => {
    const shop = new Shop()
      .see('2.0', DEGRADED, FAILED)
      .see('1.0', SUCCEEDED, ROLLED_OUT)
      .see('2.0', SUCCEEDED, ROLLED_OUT);
    expect(shop.progress).toBe('unverified');
  });
});

describe('a stage that sleeps', () => {
  it.each([
    ['with', ROLLED_OUT, 0],
    ['without', UNSEEN, 60],
  ])(
    'is only deployed, and feeds a policy after the first pod, %s access to the pods',
    (_, awake, seconds) => {
      const shop = new Shop().see('2.0', SUCCEEDED, IDLE);
      expect(shop.progress).toBe('verified');
      expect(shop.finding).toMatchObject({
        summary: '2.0 is deployed to dev: scaled to zero.',
        tone: 'neutral',
        needs: 'nobody',
      });

      shop.see('2.0', STARTED, { ...CRASHING, pods: [] });
      expect(shop.progress).toBe('verified');
      shop.see('2.0', SUCCEEDED, awake).wait(seconds);
      expect(shop.progress).toBe('verified and promoted');
    },
  );

  it.each([
    ['runFirst', SUCCEEDED, IDLE, 'scaled to zero'],
    ['awaitFirstRun', STARTED, UNSEEN, 'not yet known to be ready'],
    ['fixFirstRun', STARTED, CRASHING, 'have been failing'],
    ['fixFirstRun', DEGRADED, UNSEEN, 'have been failing'],
  ])(
    'the next stage advises %s, and a user is warned',
    (advice, report, workload, note) => {
      const shop = new Shop()
        .see('2.0', SUCCEEDED, IDLE)
        .see('2.0', report, workload);
      const wait = shop
        .listFindings('staging')
        .find(it => it.kind === 'unproven');
      expect(wait?.actions.map(it => it.kind)).toEqual([advice]);
      const { pipeline, freight } = shop.snapshot;
      const { notes } = createDecider(shop.snapshot, NOW)(
        pipeline.stages[1],
        freight[1],
      );
      expect(notes?.at(-1)?.message).toContain(note);
    },
  );

  it.each([
    ['with', STARTED, CRASHING, ROLLED_OUT],
    ['without', DEGRADED, UNSEEN, UNSEEN],
  ])(
    'remembers a later crash while it is scaled to zero, until its pods are healthy, %s access to the pods',
    (_, report, failing, healthy) => {
      const shop = new Shop()
        .see('2.0', SUCCEEDED, healthy)
        .see('2.0', report, failing)
        .see('2.0', SUCCEEDED, IDLE);
      const listNotes = () => {
        const { pipeline, freight } = shop.snapshot;
        const decide = createDecider(shop.snapshot, NOW);
        return decide(pipeline.stages[1], freight[1]).notes ?? [];
      };
      expect(listNotes()).toMatchObject([
        {
          kind: 'unhealthyUpstream',
          message: expect.stringContaining('scaled to zero'),
        },
      ]);

      shop.see('2.0', SUCCEEDED, healthy);
      expect(listNotes()).toEqual([]);
    },
  );

  it('remembers a crash of the first run, also once it is scaled to zero again', () => {
    const shop = new Shop()
      .see('2.0', SUCCEEDED, IDLE)
      .see('2.0', STARTED, CRASHING)
      .see('2.0', SUCCEEDED, IDLE);
    expect(shop.finding.summary).toContain('after its pods failed');
    const wait = shop
      .listFindings('staging')
      .find(it => it.kind === 'unproven');
    expect(wait?.actions[0].kind).toBe('fixFirstRun');

    shop.see('2.0', STARTED, CRASHING).see('2.0', SUCCEEDED, ROLLED_OUT);
    expect(shop.progress).toBe('verified');
    shop.wait(60);
    expect(shop.progress).toBe('verified and promoted');
  });

  it('waits a minute without access to the pods, also if it was healthy throughout', () => {
    const shop = new Shop().see('2.0', SUCCEEDED, IDLE);
    shop.wait(3600);
    expect(shop.see('2.0', SUCCEEDED, UNSEEN).progress).toBe('verified');
  });

  it('does not take terminating pods for ready ones, without access to the pods', () => {
    const shop = new Shop()
      .see('2.0', STARTED, UNSEEN)
      .see('2.0', SUCCEEDED, { outOfSync: 'changed' });
    expect(shop.progress).toBe('verified');
    shop
      .see('2.0', SUCCEEDED, IDLE)
      .see('2.0', STARTED, UNSEEN)
      .see('2.0', SUCCEEDED, UNSEEN);
    const { wakeAt } = shop;
    shop.wait(30);
    expect(shop.progress).toBe('verified');
    expect(wakeAt).toBe(shop.wait(30));
  });

  it('counts a standby region only once another has deployed', () => {
    const shop = new Shop(['eu', 'us'], 1)
      .see('2.0', STARTED, { ...CRASHING, pods: [] })
      .see('2.0', SUCCEEDED, IDLE, 'us');
    expect(shop.progress).toBe('unverified');

    shop.see('2.0', SUCCEEDED, ROLLED_OUT);
    expect(shop.progress).toBe('verified and promoted');
    expect(shop.finding.tone).toBe('success');
  });
});

describe('a verified version that has failed', () => {
  const crash = (shop: Shop) => shop.see('2.0', DEGRADED, FAILED);
  const listFailures = ({ snapshot }: Shop) =>
    snapshot.freight[1].status.verifiedIn.dev.leftWith;

  it('keeps its failure if it is replaced while nothing shows it', () => {
    const shop = crash(new Shop().see('2.0', SUCCEEDED, ROLLED_OUT))
      .see('2.0', SUCCEEDED, IDLE)
      .see('1.0', SUCCEEDED, ROLLED_OUT);
    expect(listFailures(shop)).toHaveLength(1);
  });

  it('recovers with its own check, even if that of another target does not pass', () => {
    const shop = new Shop(['eu', 'us'], 1).see('2.0', SUCCEEDED, ROLLED_OUT);
    expect(listFailures(crash(shop))).toHaveLength(1);
    shop.see('2.0', STARTED, UNSEEN, 'us').see('2.0', SUCCEEDED, ROLLED_OUT);
    expect(listFailures(shop)).not.toContainEqual(
      expect.objectContaining({ target: 'eu' }),
    );
  });
});

describe('two regions', () => {
  const eu = (shop: Shop) => shop.see('2.0', SUCCEEDED, ROLLED_OUT);
  const us = (shop: Shop) => shop.see('1.0', SUCCEEDED, ROLLED_OUT, 'us');

  it.each([
    ['newer', eu, us],
    ['older', us, eu],
  ])(
    'that differ at first sight raise no alarm, if the %s reports first',
    (_, first, second) => {
      const shop = second(first(new Shop(['eu', 'us'])));
      shop.wait(3600);
      expect(shop.finding).toMatchObject({
        kind: 'running',
        tone: 'neutral',
        cause: { message: 'eu has 2.0 and us has 1.0' },
      });
    },
  );

  it('are deploying once one of them has changed', () => {
    const shop = us(new Shop(['eu', 'us'])).see('1.0', SUCCEEDED, ROLLED_OUT);
    expect(eu(shop).finding.kind).toBe('deploying');
  });
});
