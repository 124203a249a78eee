import {
  DocumentStatus,
  Freight,
  Promotion,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { NotificationKind, notificationKind } from './kinds';
import { Subject } from './Subject';
import { messageFor } from './messages';
import { OutboxMessage } from '../../database/types/outboxMessages';

const pipeline = {
  id: 'pipe',
  entityRef: 'component:default/podinfo',
  name: 'podinfo',
};

const entry = (kind: string, options: Partial<TimelineEntry> = {}) =>
  ({
    id: 'entry',
    at: '2026-11-21T00:00:00.000Z',
    kind,
    actor: 'promotions',
    stage: 'prod',
    freight: 'f1',
    message: 'It went like this.',
    ...options,
  }) as OutboxMessage;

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
  }) as Freight;

function build(
  kind: NotificationKind,
  actual: OutboxMessage,
  options: Partial<Subject> = {},
) {
  return messageFor({
    kind,
    entry: actual,
    pipeline,
    version: 'v1.4.2',
    ...options,
  });
}

/** The outbox message of a finding. */
const found = (kind: string, fields: object = {}, details: object[] = []) => {
  const finding = {
    kind,
    tone: 'danger',
    title: 'It is so.',
    cause: { message: 'Set `path`' },
    needs: 'owners',
    actions: [{ text: 'Do this.' }, { text: 'Or that.' }],
    ...fields,
  };
  return entry('finding', { promotionId: 'p1', data: { finding, details } });
};

const notify = (actual: OutboxMessage, options?: Partial<Subject>) =>
  build(notificationKind(actual)!, actual, options);

const ended = (phase: Promotion['phase'], options: Partial<Promotion> = {}) =>
  build('promotion-ended', entry(`promotion.${phase.toLowerCase()}`), {
    promotion: promotion({ phase, ...options }),
  });

it.each([
  [['group:default/release'], ['group:default/release']],
  [[], [pipeline.entityRef]],
  [undefined, undefined],
])(
  'a stage with the contacts %j that was made external is reported to %j',
  (contacts, entityRef) => {
    const message = notify(entry('stage.madeExternal'), { contacts });
    expect(message?.recipients).toEqual(
      entityRef && { type: 'entity', entityRef },
    );
  },
);

describe('the requester of a promotion', () => {
  it('is notified of a failure with its sentence, cause, first action and link', () => {
    const failure = found('promotionFailed', { needs: 'requester' });
    expect(notify(failure, { promotion: promotion() })).toEqual({
      recipients: { type: 'entity', entityRef: ['user:default/ada'] },
      payload: {
        title: 'podinfo: It is so.',
        description: 'Set path. Do this.',
        link: '/promotions/runs/p1',
        severity: 'high',
        topic: 'promotion-ended',
        scope: 'promotion-ended:p1',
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
      build('promotion-ended', byEngine, { promotion: superseded }),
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
  it('keep one notification if drift turns out to be an outside change', () => {
    const drift = notify(found('drifted'));
    const change = notify(found('changedOutside'));
    expect(drift?.payload.scope).toBe(change?.payload.scope);
  });

  it('read the problems that a finding explains', () => {
    const details = [
      { needs: 'owners', summary: 'Automation is paused.', cause: {} },
      { needs: 'nobody', summary: 'It is deploying.', cause: {} },
      {
        needs: 'owners',
        title: 'It stopped.',
        cause: { message: 'Set `path`' },
      },
    ];
    expect(notify(found('changedOutside', {}, details))?.payload).toMatchObject(
      {
        description: 'Set path. Automation is paused. It stopped. Do this.',
      },
    );
  });

  it.each<[string, Partial<TimelineEntry>, NotificationKind, string]>([
    ['stage.failed', {}, 'stage-failed', 'v1.4.2 is not verified in prod.'],
    [
      'stage.failed',
      { data: { state: 'deployFailed' } },
      'stage-failed',
      'v1.4.2 failed to deploy to prod.',
    ],
    [
      'rollback.refused',
      {},
      'rolled-back',
      'prod was not rolled back from v1.4.2.',
    ],
    ['stage.drifted', {}, 'drift', 'prod has drifted from v1.4.2.'],
    ['stage.unhealthy', {}, 'stage-unhealthy', 'prod is unhealthy.'],
  ])(
    'are notified of %s that 1.1 left in the outbox',
    (kind, more, topic, title) => {
      const earlier = entry(kind, more);
      expect(notify(earlier)).toMatchObject({
        recipients: { entityRef: ['component:default/podinfo'] },
        payload: {
          title: `podinfo: ${title}`,
          description: 'It went like this.',
          link: '/catalog/default/component/podinfo/promotions?pipeline=pipe&stage=prod',
          topic,
        },
      });
      expect(
        notificationKind({ ...earlier, hasFindings: true }),
      ).toBeUndefined();
    },
  );
});

it('reports a success without a declared wait only if it took a minute', () => {
  const endedAt = (time: string) =>
    ended('Succeeded', { finishedAt: `2026-11-21T${time}.000Z` });
  expect(endedAt('00:00:59')).toBeUndefined();
  expect(endedAt('00:01:00')?.payload.title).toContain('was promoted');
});

describe.each<Partial<Promotion>>([
  { rollback: { from: ['f0'] } },
  { rollbackOf: 'f0' },
])('a rollback with %j', rollback => {
  const later = { ...rollback, startedAt: '2026-11-21T01:00:00.000Z' };
  const titleOf = (message: ReturnType<typeof build>) =>
    message?.payload.title.replace('podinfo: ', '');

  it('is called a rollback however it ends', () => {
    const superseded = { ...later, abortRequestedBy: 'promotion:p2' };
    expect(
      [
        ended('Succeeded', later),
        ended('Aborted', later),
        ended('Aborted', superseded),
      ].map(titleOf),
    ).toEqual([
      'prod was rolled back to v1.4.2.',
      'The rollback of prod to v1.4.2 was aborted.',
      'The rollback of prod to v1.4.2 was superseded.',
    ]);
  });

  it('by a policy is not reported as done while it runs or waits', () => {
    const created = entry('promotion.created', { data: { rollbackOf: 'f0' } });
    const payloadOf = (changes: Partial<Promotion>) =>
      build(notificationKind(created)!, created, {
        promotion: promotion({ ...rollback, ...changes }),
      })?.payload;
    expect(payloadOf({ phase: 'Running' })).toMatchObject({
      title: 'podinfo: An automatic rollback of prod to v1.4.2 started.',
      description: 'It went like this.',
      topic: 'rolled-back',
    });
    expect(
      payloadOf({ phase: 'Pending', startedAt: undefined, message: 'Frozen.' }),
    ).toMatchObject({
      title: 'podinfo: An automatic rollback of prod to v1.4.2 was requested.',
      description: 'It went like this. Frozen.',
    });
  });
});

describe('a broken document', () => {
  const about = (document: Omit<DocumentStatus, 'ref'>) =>
    build('document-broken', entry('document.broken'), {
      document: { ref: 'url:promotions.yaml', ...document },
    });

  it('that was never readable is reported without a line number', () => {
    const error = { path: '', line: 0, column: 0, message: 'HTTP 502' };
    expect(
      about({ state: 'Broken', errors: [error, error, error] })?.payload
        .description,
    ).toBe(
      'HTTP 502. There are 2 more errors. Nothing can be promoted until this is fixed.',
    );
  });

  it('is not reported if it is valid again', () => {
    expect(about({ state: 'Good', errors: [] })).toBeUndefined();
  });
});

describe('a notification from a step', () => {
  it("uses the step's recipients and severity, defaulting to the owners", () => {
    const actual = entry('step.notified', {
      data: { to: 'user:default/rita group:default/ops', severity: 'critical' },
    });
    expect(build('pipeline-message', actual)).toMatchObject({
      recipients: { entityRef: ['user:default/rita', 'group:default/ops'] },
      payload: { description: 'It went like this.', severity: 'critical' },
    });
    expect(
      build('pipeline-message', entry('step.notified'))?.recipients,
    ).toMatchObject({ entityRef: ['component:default/podinfo'] });
  });
});

describe('the severity that Backstage shows as a success', () => {
  it.each([
    ['healthUnknown', 'warning'],
    ['stalled', 'warning'],
    ['mergeConflict', 'warning'],
    ['requestRejected', 'waiting'],
    ['requestUnattainable', 'waiting'],
  ])('is not that of %s', (kind, tone) => {
    expect(notify(found(kind, { tone }))?.payload.severity).toBe('high');
  });

  it('is not that of an aborted promotion', () => {
    expect(ended('Aborted')?.payload.severity).toBe('high');
  });
});

describe('an approval notification', () => {
  const requirement = (who?: string[]) => ({
    id: 'release',
    kind: 'approval' as const,
    status: 'Waiting' as const,
    message: 'Waits for the approval of 1 person of release.',
    who,
  });
  const needsApproval = found('needsApproval', {
    tone: 'waiting',
    needs: 'approvers',
    title: 'v1.4.2 needs approval for prod.',
    actions: [{ text: 'An approver can decide under Needs my approval.' }],
  });
  const asked = (who: string[] | undefined, except: string[] = []) =>
    notify(needsApproval, {
      approval: {
        requirements: [requirement(who)],
        promotion: promotion({ phase: 'Pending', reason: 'Fixes login.' }),
        except,
      },
    });

  it('includes the requester, the reason and the requirements', () => {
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
          'Requested by ada: Fixes login. Waits for the approval of 1 person of release. An approver can decide under Needs my approval.',
        link: '/promotions/approvals?pipeline=pipe&stage=prod&freight=f1',
        severity: 'normal',
        topic: 'approval-wanted',
        scope: 'approval-wanted:pipe:prod:f1',
      },
    });
  });

  it('explains that the gate applies to one member of a set', () => {
    const actual = build('approval-wanted', entry('approval.asked'), {
      members: [member('app', 'f1'), member('chart')],
      approval: { requirements: [requirement()], except: [] },
    });
    expect(actual?.payload.description).toMatch(
      /applies to app 1 only.*also counts with other versions/,
    );
  });

  it('is skipped if nothing is pending or all approvers are excluded', () => {
    expect(build('approval-wanted', entry('approval.asked'))).toBeUndefined();
    expect(asked(['user:default/rita'], ['user:default/rita'])).toBeUndefined();
  });
});

it('shortens a title to what the notifications plugin can store, and loses nothing', () => {
  const title = `${'service 1, '.repeat(30)}chart 2 failed to deploy to prod.`;
  const { payload } = notify(found('deployFailed', { title }))!;
  expect(payload.title).toHaveLength(255);
  expect(payload.title).toMatch(/^podinfo: .*….* failed to deploy to prod\.$/);
  expect(payload.description).toContain(title);
});

describe('a changed plan', () => {
  const changed = entry('promotion.planChanged', { promotionId: 'p1' });
  const about = (options: Partial<Promotion>) =>
    build(notificationKind(changed)!, changed, {
      promotion: promotion({ phase: 'Pending', ...options }),
    });

  it('notifies the requester, or the owners of a request from a service', () => {
    expect(about({})).toMatchObject({
      recipients: { entityRef: ['user:default/ada'] },
      payload: { title: expect.stringContaining('needs confirmation') },
    });
    expect(about({ trigger: 'service' })?.recipients).toMatchObject({
      entityRef: [pipeline.entityRef],
    });
    expect(about({ phase: 'Running' })).toBeUndefined();
  });
});
