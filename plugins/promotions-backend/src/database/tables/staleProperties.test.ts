import { conditions } from './conditions';
import { desiredStates } from './desiredStates';
import { promotions } from './promotions';

describe('a row that version 1.1 has updated', () => {
  it('has a request only while its promotion is pending', () => {
    const request = { state: 'needsApproval' };
    const read = (phase: string) =>
      promotions.fromRow({ phase, request: JSON.stringify(request) });

    expect(read('Pending')).toEqual({ phase: 'Pending', request });
    expect(read('Running')).toEqual({ phase: 'Running' });
    expect(read('Succeeded')).toEqual({ phase: 'Succeeded' });
  });

  it('is not down once its condition is true', () => {
    const read = (status: string) =>
      conditions.fromRow({ status, healthy_until: 1_000, down_since: 2_000 });

    expect(read('False')).toEqual({
      status: 'False',
      healthyUntil: '1970-01-01T00:00:01.000Z',
      downSince: '1970-01-01T00:00:02.000Z',
    });
    expect(read('True')).toEqual({ status: 'True' });
  });

  it('has no outage once its branch can be read', () => {
    const outage = { system: 'git.example.com' };
    const read = (error: string | null) =>
      desiredStates.fromRow({ error, outage: JSON.stringify(outage) });

    expect(read('Timed out.')).toEqual({ error: 'Timed out.', outage });
    expect(read(null)).toEqual({});
  });
});
