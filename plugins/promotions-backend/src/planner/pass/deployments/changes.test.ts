import {
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
} from '@promotions/testkit/snapshots';
import {
  CurrentFreight,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { noChanges } from '../changes';
import { DeploymentOutcome } from './accept';
import { deploymentChanges } from './changes';

const target: TargetState = {
  stage: 'dev',
  target: 'eu',
  revision: '1.0.0',
  phase: 'Succeeded',
  freight: 'f1',
  drift: false,
  at: minutesAgo(4),
  receivedAt: minutesAgo(3),
};

const changes = (
  outcome: Partial<DeploymentOutcome>,
  current: CurrentFreight[] = [],
) =>
  deploymentChanges({
    snapshot: aSnapshot([aStage('dev')], { current }),
    event: {
      id: 'e1',
      at: minutesAgo(4),
      stage: 'dev',
      target: 'eu',
      revision: '1.0.0',
      phase: 'Succeeded',
    },
    outcome: { status: 202, message: 'It was reported.', ...outcome },
    sender: 'cluster',
    alias: id => `alias-${id}`,
    receivedAt: minutesAgo(3),
    now: NOW,
  });

const entry = {
  at: NOW.toISOString(),
  actor: 'sender:cluster',
  stage: 'dev',
  message: 'It was reported.',
};

describe('deploymentChanges', () => {
  it('records an outdated event as ignored', () => {
    expect(changes({})).toEqual({
      ...noChanges(),
      timeline: [{ ...entry, kind: 'event.ignored' }],
    });
  });

  it.each([
    [false, 'dev', 'target.reported'],
    [true, 'dev', 'target.drifted'],
    [true, 'another stage', 'target.reported'],
  ])(
    "stores the target's state with drift %s and a version in %s",
    (drift, stage, kind) => {
      const current = [
        { stage, origin: 'app', freight: 'f0', since: minutesAgo(9) },
      ];
      expect(
        changes({ target, about: { freight: 'f1', drift } }, current),
      ).toEqual({
        ...noChanges(),
        targets: [target],
        timeline: [
          {
            ...entry,
            kind,
            freight: 'f1',
            data: {
              event: 'e1',
              pipeline: 'p1',
              target: 'eu',
              phase: 'Succeeded',
              revision: '1.0.0',
            },
          },
        ],
      });
    },
  );

  describe('for an event that creates freight', () => {
    const creates = { id: 'f1', origin: 'app', artifacts: [] };
    const created = (current: CurrentFreight[]) =>
      changes(
        { target, about: { freight: 'f1', drift: false }, creates },
        current,
      );
    const before = (minutes: number, place: Partial<CurrentFreight> = {}) => ({
      stage: 'dev',
      origin: 'app',
      freight: 'f0',
      since: minutesAgo(minutes),
      ...place,
    });

    it('enters the freight at the time of receipt', () => {
      const { freightCreated, entered } = created([]);
      expect(freightCreated).toEqual([
        {
          ...creates,
          alias: 'alias-f1',
          metadata: {},
          labels: {},
          createdAt: minutesAgo(3),
          createdBy: 'sender:cluster',
          colorIndex: 0,
        },
      ]);
      expect(entered).toEqual([
        { stage: 'dev', origin: 'app', freight: 'f1', since: minutesAgo(3) },
      ]);
    });

    it.each([
      ['entered long ago', [before(9)], 3],
      ['entered in the meantime', [before(9, { stage: 'qa' }), before(2)], 2],
      [
        'entered another stage or origin',
        [before(2, { stage: 'qa' }), before(1, { origin: 'db' })],
        3,
      ],
    ])('handles previous freight that %s', (_what, current, minutes) => {
      expect(created(current).entered[0].since).toBe(minutesAgo(minutes));
    });
  });
});
