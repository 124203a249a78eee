import {
  Freight,
  Promotion,
  StageRun,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { NotificationKind, notificationKind } from './kinds';
import { messageFor, Subject } from './messages';

const pipeline = {
  id: 'pipe',
  entityRef: 'component:default/podinfo',
  name: 'podinfo',
};

const entry = (
  kind: string,
  options: Partial<TimelineEntry> = {},
): TimelineEntry => ({
  id: 'entry',
  at: '2026-11-21T00:00:00.000Z',
  kind,
  actor: 'promotions',
  stage: 'prod',
  freight: 'f1',
  message: 'It went like this.',
  ...options,
});

const promotion = (options: Partial<Promotion> = {}): Promotion => ({
  id: 'p1',
  pipelineId: 'pipe',
  stage: 'prod',
  freight: ['f1'],
  phase: 'Failed',
  priority: 0,
  trigger: 'person',
  requestedBy: 'user:default/ada',
  createdAt: '2026-11-21T00:00:00.000Z',
  startedAt: '2026-11-21T00:00:00.000Z',
  decision: {
    stage: 'prod',
    freight: 'f1',
    at: '2026-11-21T00:00:00.000Z',
    verdict: 'Eligible',
    requirements: [],
    nextChangeAt: null,
    eligibleAt: null,
  },
  ...options,
});

const member = (origin: string, id = origin) =>
  ({
    id,
    origin,
    artifacts: [{ kind: 'generic', name: origin, version: '1' }],
  } as Freight);

function tell(
  kind: NotificationKind,
  told: TimelineEntry,
  options: Partial<Subject> = {},
) {
  return messageFor({
    kind,
    entry: told,
    pipeline,
    version: 'v1.4.2',
    ...options,
  });
}

const ended = (phase: Promotion['phase'], options: Partial<Promotion> = {}) =>
  tell('promotion-ended', entry(`promotion.${phase.toLowerCase()}`), {
    promotion: promotion({ phase, ...options }),
  });

describe('who asked for a promotion', () => {
  it('is told that it failed, why, and where to look', () => {
    expect(ended('Failed')).toEqual({
      recipients: { type: 'entity', entityRef: ['user:default/ada'] },
      payload: {
        title: 'podinfo: The promotion of v1.4.2 to prod failed.',
        description: 'It went like this. Mend the cause, and promote it again.',
        link: '/promotions/runs/p1',
        severity: 'high',
        topic: 'promotion-ended',
        scope: 'promotion-ended:p1',
      },
    });
    expect(ended('Errored')?.payload.title).toContain('failed');
    const marked = entry('stage.failed', { message: 'Set `path`.' });
    expect(tell('stage-failed', marked)?.payload.description).toBe(
      'Set path. Promote a version that works, or roll back.',
    );
  });

  it('is told that it succeeded only where it had to wait', () => {
    expect(ended('Succeeded')).toBeUndefined();
    expect(
      ended('Succeeded', { startedAt: '2026-11-21T01:00:00.000Z' })?.payload,
    ).toMatchObject({
      title: 'podinfo: v1.4.2 was promoted to prod.',
      severity: 'low',
    });
  });

  it('is told that it succeeded once it is deployed and verified, not before', () => {
    const run: StageRun = {
      id: 'r1',
      stage: 'prod',
      freight: 'f1',
      promotionId: 'p1',
      state: 'Succeeded',
      deploy: 'Succeeded',
      verification: 'Succeeded',
      promotionTasks: 'Succeeded',
      round: 1,
      message: 'All 2 verification tasks succeeded.',
      startedAt: '2026-11-21T00:00:00.000Z',
      finishedAt: '2026-11-21T00:10:00.000Z',
    };
    const told = (kind: string, of: Partial<StageRun> = {}) =>
      tell('promotion-ended', entry(kind), {
        promotion: promotion({ phase: 'Succeeded' }),
        run: { ...run, ...of },
      })?.payload.title;
    expect(told('promotion.succeeded')).toBeUndefined();
    expect(told('release.succeeded')).toBe(
      'podinfo: v1.4.2 was promoted to prod.',
    );
    // Who asked was still looking.
    const atOnce = { finishedAt: run.startedAt };
    expect(told('release.succeeded', atOnce)).toBeUndefined();
  });

  it('is told that somebody else has aborted it', () => {
    const aborted = (actor: string) =>
      tell('promotion-ended', entry('promotion.aborted', { actor }), {
        promotion: promotion({ phase: 'Aborted' }),
      });
    expect(aborted('user:default/ada')).toBeUndefined();
    expect(aborted('user:default/sam')).toMatchObject({
      recipients: {
        entityRef: ['user:default/ada'],
        excludeEntityRef: ['user:default/sam'],
      },
      payload: {
        title: 'podinfo: The promotion of v1.4.2 to prod was aborted.',
      },
    });
  });

  it('is notified that a newer version superseded it', () => {
    const superseded = promotion({
      phase: 'Aborted',
      abortRequestedBy: 'promotion:p2',
      message: 'Superseded by v1.4.3.',
    });
    const byEngine = entry('promotion.aborted', { actor: 'promotions' });
    expect(
      tell('promotion-ended', byEngine, { promotion: superseded }),
    ).toMatchObject({
      recipients: { entityRef: ['user:default/ada'] },
      payload: {
        title: 'podinfo: The promotion of v1.4.2 to prod was superseded.',
        description: 'Superseded by v1.4.3.',
      },
    });
  });
});

describe('the owners', () => {
  it('are told of what a policy promoted, where it did not succeed', () => {
    const byPolicy = { trigger: 'policy', requestedBy: 'policy:dev' } as const;
    expect(ended('Failed', byPolicy)?.recipients).toEqual({
      type: 'entity',
      entityRef: ['component:default/podinfo'],
    });
    expect(
      ended('Succeeded', { ...byPolicy, startedAt: '2026-11-22T00:00:00Z' }),
    ).toBeUndefined();
  });

  it('are told when what they promoted fails later, with the owners', () => {
    const told = tell('stage-failed', entry('stage.failed'), {
      promotion: promotion(),
    });
    expect(told?.recipients).toEqual({
      type: 'entity',
      entityRef: ['component:default/podinfo', 'user:default/ada'],
    });
  });

  it.each<[NotificationKind, TimelineEntry, string, string]>([
    [
      'stage-failed',
      entry('stage.failed', {
        message: 'v1.4.2 failed in prod. It went like this.',
      }),
      'podinfo: v1.4.2 failed in prod.',
      'Promote a version that works, or roll back.',
    ],
    [
      'rolled-back',
      entry('promotion.created', { data: { rollbackOf: 'f0' } }),
      'podinfo: prod is rolled back to v1.4.2.',
      'Resume automatic promotion once there is a version that works.',
    ],
    [
      'rolled-back',
      entry('rollback.refused'),
      'podinfo: prod could not be rolled back from v1.4.2.',
      'Action required: investigate, then promote a version that works.',
    ],
    [
      'drift',
      entry('target.drifted'),
      'podinfo: v1.4.2 runs in prod, but was not promoted there.',
      'Promote the version that is to run there.',
    ],
  ])('are told of %s', (kind, told, title, next) => {
    expect(notificationKind(told)).toBe(kind);
    expect(tell(kind, told)).toMatchObject({
      recipients: { entityRef: ['component:default/podinfo'] },
      payload: {
        title,
        description: `It went like this. ${next}`,
        link: '/catalog/default/component/podinfo/promotions?pipeline=pipe&stage=prod',
        topic: kind,
      },
    });
  });
});

describe('whom a step names', () => {
  it('is told what the author of the pipeline wants', () => {
    const told = entry('step.notified', {
      data: { to: 'user:default/rita group:default/ops', severity: 'critical' },
    });
    expect(tell('pipeline-message', told)).toMatchObject({
      recipients: { entityRef: ['user:default/rita', 'group:default/ops'] },
      payload: { description: 'It went like this.', severity: 'critical' },
    });
    expect(
      tell('pipeline-message', entry('step.notified'))?.recipients,
    ).toMatchObject({ entityRef: ['component:default/podinfo'] });
  });
});

describe('who may approve', () => {
  const requirement = (who?: string[]) => ({
    id: 'release',
    kind: 'approval' as const,
    status: 'Waiting' as const,
    message: 'Waits for the approval of 1 person of release.',
    who,
  });
  const asked = (who: string[] | undefined, except: string[] = []) =>
    tell('approval-wanted', entry('approval.asked'), {
      asked: {
        requirements: [requirement(who)],
        promotion: promotion({ phase: 'Pending', reason: 'Fixes login.' }),
        except,
      },
    });

  it('is told who asks for it, why, and what is wanted', () => {
    expect(
      asked(
        ['group:default/release', 'user:default/rita'],
        ['user:default/ada'],
      ),
    ).toEqual({
      recipients: {
        type: 'entity',
        entityRef: ['group:default/release', 'user:default/rita'],
        excludeEntityRef: ['user:default/ada'],
      },
      payload: {
        title: 'podinfo: v1.4.2 needs approval for prod.',
        description:
          'Requested by ada: Fixes login. Waits for the approval of 1 person of release. Approve or reject it.',
        link: '/promotions/approvals?pipeline=pipe&stage=prod&freight=f1',
        severity: 'normal',
        topic: 'approval-wanted',
        scope: 'approval-wanted:pipe:prod:f1',
      },
    });
  });

  it('is told of the set, and that a gate asks about one member', () => {
    const told = tell('approval-wanted', entry('approval.asked'), {
      members: [member('app', 'f1'), member('chart')],
      asked: { requirements: [requirement()], except: [] },
    });
    expect(told?.payload).toMatchObject({
      title: 'podinfo: app 1 (with chart 1) needs approval for prod.',
      description: expect.stringContaining('also counts with other versions'),
    });
  });

  it('is whoever owns the entity where the gate names nobody', () => {
    expect(asked(['permission:promotions.gate.approve'])?.recipients).toEqual({
      type: 'entity',
      entityRef: ['component:default/podinfo'],
    });
  });

  it('is nobody where nothing waits any more, or all have spoken', () => {
    expect(tell('approval-wanted', entry('approval.asked'))).toBeUndefined();
    expect(asked(['user:default/rita'], ['user:default/rita'])).toBeUndefined();
  });
});

it('a set that is too large for a title is named in the text', () => {
  const members = Array.from({ length: 20 }, (_, n) => member(`service-${n}`));
  expect(
    tell('stage-failed', entry('stage.failed'), { members })?.payload,
  ).toMatchObject({
    title: 'podinfo: service-0 1 and 19 more failed in prod.',
    description: expect.stringContaining('service-19 1'),
  });
});

it('most of what happens is told to nobody', () => {
  for (const kind of [
    'promotion.created',
    'promotion.started',
    'freight.created',
    'constructor',
  ]) {
    expect(notificationKind(entry(kind))).toBeUndefined();
  }
});
