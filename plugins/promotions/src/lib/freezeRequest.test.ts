import { FreezeFields, freezeRequest } from './freezeRequest';

const now = new Date('2026-12-01T12:00:00.000Z');

const fields: FreezeFields = {
  name: ' year-end ',
  reason: ' Nobody is there. ',
  environments: ['production', 'payments'],
  stages: 'prod, prod-*',
  labels: '',
  entityRefs: [],
  owners: [],
  kind: 'absolute',
  from: '',
  to: '',
  schedule: '',
  duration: '',
  timeZone: 'Europe/Berlin',
};

describe('freezeRequest', () => {
  it('reads an absolute window in the local time zone', () => {
    expect(
      freezeRequest(
        { ...fields, from: '2026-12-24T18:00', to: '2027-01-04T06:00' },
        now,
      ),
    ).toEqual({
      request: {
        name: 'year-end',
        reason: 'Nobody is there.',
        selection: { environments: ['production', 'payments'] },
        stages: ['prod', 'prod-*'],
        windows: [
          {
            from: new Date('2026-12-24T18:00').toISOString(),
            to: new Date('2027-01-04T06:00').toISOString(),
          },
        ],
      },
    });
  });

  it('defaults to starting now without an end', () => {
    expect(freezeRequest(fields, now)).toMatchObject({
      request: { windows: [{ from: now.toISOString() }] },
    });
  });

  it('reads a recurring window, labels and owners', () => {
    expect(
      freezeRequest(
        {
          ...fields,
          kind: 'recurring',
          schedule: '0 17 * * 5',
          duration: '2d',
          labels: 'risk=high, tier = 1',
          owners: ['group:default/web'],
        },
        now,
      ),
    ).toMatchObject({
      request: {
        labels: { risk: 'high', tier: '1' },
        selection: { owners: ['group:default/web'] },
        windows: [
          { schedule: '0 17 * * 5', duration: '2d', timeZone: 'Europe/Berlin' },
        ],
      },
    });
  });

  it.each<[string, Partial<FreezeFields>, string]>([
    ['labels without a value', { labels: 'risk' }, 'labels'],
    [
      'too many components',
      { entityRefs: Array(2001).fill('component:default/a') },
      'tooMany',
    ],
    ['an end in the past', { to: '2026-11-30T12:00' }, 'to'],
    [
      'an end before the start',
      { from: '2026-12-24T18:00', to: '2026-12-24T17:00' },
      'to',
    ],
    [
      'an invalid cron schedule',
      { kind: 'recurring', schedule: 'friday', duration: '2d' },
      'schedule',
    ],
    [
      'an invalid duration',
      { kind: 'recurring', schedule: '0 17 * * 5', duration: 'long' },
      'duration',
    ],
  ])('rejects %s', (_, changes, error) => {
    expect(freezeRequest({ ...fields, ...changes }, now)).toEqual({
      errors: [error],
    });
  });
});
