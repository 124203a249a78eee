import {
  aCondition,
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  IncomingDeployment,
  Promotion,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { acceptDeployment } from './accept';

const version = (text: string) => ({
  artifacts: [{ kind: 'generic' as const, name: 'app', version: text }],
});

function accept(
  snapshot: PipelineSnapshot,
  event: Partial<IncomingDeployment> = {},
) {
  return acceptDeployment({
    snapshot,
    sender: 'cluster',
    now: NOW,
    event: {
      id: 'e1',
      at: minutesAgo(1),
      stage: 'dev',
      target: 'dev',
      revision: '1.0.0',
      phase: 'Succeeded',
      ...event,
    },
  });
}

const dev = aStage('dev', { targets: ['dev'] });

const known: TargetState = {
  stage: 'dev',
  target: 'dev',
  revision: '1.0.0',
  phase: 'Succeeded',
  freight: 'f1',
  drift: false,
  at: minutesAgo(1),
  receivedAt: minutesAgo(1),
};

const running = (targets: TargetState[] = []) =>
  aSnapshot([dev], {
    freight: [someFreight('f1', version('1.0.0'))],
    current: [
      { stage: 'dev', origin: 'app', freight: 'f1', since: minutesAgo(9) },
    ],
    targets,
  });

describe('a deployment event', () => {
  it('identifies freight by its version', () => {
    const url = 'https://ci.example/1';
    expect(
      accept(running(), {
        at: '2026-01-10T12:59:00+01:00',
        url,
        message: 'ok',
      }),
    ).toEqual({
      status: 202,
      message: '1.0.0 in dev/dev: Succeeded.',
      target: {
        ...known,
        receivedAt: NOW.toISOString(),
        url,
        message: 'ok',
        sender: 'cluster',
      },
      creates: undefined,
      about: { freight: 'f1', drift: false },
    });
  });

  it("is not drift while the freight's promotion is running", () => {
    const snapshot = running();
    const drift = (promotion: Promotion) =>
      accept({ ...snapshot, current: [], promotions: [promotion] }).target
        ?.drift;
    expect(drift(aPromotion('dev', 'f1', 'Running'))).toBe(false);
    expect(drift(aPromotion('dev', 'f1', 'Pending'))).toBe(true);
    expect(drift(aPromotion('dev', 'f2', 'Running'))).toBe(true);
    expect(drift(aPromotion('qa', 'f1', 'Running'))).toBe(true);
  });

  it('is drift if the freight was not promoted there', () => {
    const current = { ...running().current[0], stage: 'qa' };
    for (const promoted of [[], [current]]) {
      expect(accept({ ...running(), current: promoted })).toMatchObject({
        message: '1.0.0 was reported in dev/dev but was not promoted there.',
        target: { freight: 'f1', drift: true },
        about: { freight: 'f1', drift: true },
      });
    }
  });

  it.each([
    ['its previous version', 'True', [known], false],
    ['its previous version', 'False', [known], true],
    ['another version', 'True', [{ ...known, freight: 'f0' }], true],
  ])(
    'for a target with %s and PullRequestOpen %s',
    (_, status, targets, drift) => {
      const conditions = [
        aCondition('dev', 'PullRequestOpen', status, { target: 'dev' }),
      ];
      expect(
        accept({ ...running(targets), current: [], conditions }).about,
      ).toEqual({ freight: 'f1', drift });
    },
  );

  it('prefers the promoted freight if several have the version', () => {
    const snapshot = running();
    snapshot.freight = ['f0', 'f1', 'f2'].map((id, n) =>
      someFreight(id, { createdAt: minutesAgo(60 - n), ...version('1.0.0') }),
    );
    expect(accept(snapshot).about).toEqual({ freight: 'f1', drift: false });
  });

  it('is ignored if the target has a newer event', () => {
    const outcome = accept(running([{ ...known, at: minutesAgo(0) }]));
    expect(outcome).toEqual({
      status: 202,
      message: `Event ignored: target dev has a newer event, from ${minutesAgo(
        0,
      )}.`,
    });
  });

  it.each([
    ['stage', { stage: 'qa' }],
    ['target', { target: 'eu' }],
  ])('is accepted if only another %s has a newer event', (_what, place) => {
    const newer = { ...known, ...place, at: minutesAgo(0) };
    expect(accept(running([newer])).target).toMatchObject({ target: 'dev' });
  });

  it('at the same time can finish a deployment, but not restart it', () => {
    expect(accept(running([known]), { phase: 'Started' }).target).toBe(
      undefined,
    );
    expect(
      accept(running([{ ...known, phase: 'Started' }])).target,
    ).toMatchObject({ phase: 'Succeeded' });
  });

  it('does not match freight of an origin that the stage does not request', () => {
    const snapshot = aSnapshot(
      [dev, aStage('tools', { freight: [aRequest({}, 'tools')] })],
      {
        freight: [someFreight('t1', { origin: 'tools', ...version('1.0.0') })],
      },
    );
    expect(accept(snapshot)).toMatchObject({
      status: 202,
      creates: { origin: 'app' },
    });
  });

  it('with an unknown revision creates no freight for an origin with subscriptions', () => {
    const snapshot = aSnapshot([dev]);
    snapshot.pipeline.origins[0].subscriptions = [{ uses: 'git', config: {} }];
    expect(accept(snapshot)).toMatchObject({
      message:
        'Revision 1.0.0 was reported in dev/dev. It matches no version that the stage accepts.',
      target: { drift: true },
      about: { freight: undefined, drift: true },
      creates: undefined,
    });
  });

  it('with an unknown revision creates freight for the only eligible origin', () => {
    const stage = aStage('dev', {
      targets: ['dev'],
      freight: [
        aRequest({}, 'manual'),
        aRequest({ stages: ['ci'] }, 'base'),
        aRequest(),
      ],
    });
    const snapshot = aSnapshot([aStage('ci'), stage]);
    snapshot.pipeline.origins[1].creation = 'Manual';
    const origins = snapshot.pipeline.origins.map(({ name }) => name);
    expect(origins).toEqual(['app', 'manual', 'base']);
    const artifacts = [{ kind: 'generic', name: 'podinfo', version: '1.0.0' }];
    const outcome = accept(snapshot);
    expect(outcome).toMatchObject({
      message:
        'Revision 1.0.0 was reported in dev/dev and added as a new version.',
      about: { freight: outcome.creates?.id, drift: false },
      creates: { origin: 'app', artifacts },
    });
  });

  it.each([
    [{ stage: 'qa' }, 'Unknown stage qa. Available stages: dev, prod.'],
    [
      { target: 'mars' },
      'Unknown target mars in stage dev. Available targets: dev.',
    ],
    [
      { stage: 'prod' },
      'Unknown target dev in stage prod. Available targets: none.',
    ],
    [{ revision: undefined }, 'The event has no revision.'],
    [{ revision: ' ' }, 'The event has no revision.'],
  ])('is rejected with a reason: %j', (event, message) => {
    expect(accept(aSnapshot([dev, aStage('prod')]), event)).toEqual({
      status: 422,
      message,
    });
  });
});
